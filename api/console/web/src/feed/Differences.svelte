<!-- The persons on whom somebody may have decided otherwise than the restored centre has it, the most urgent first. -->
<script lang="ts">
  import { advice, moment, type Schemas, t, Tag, to, toComparison } from '../office/kit'

  let { persons = [], more = 0 }: { persons?: Schemas['DifferingPerson'][]; more?: number } = $props()

  function describeSource({ at, by, post }: Schemas['Difference']): string {
    return [at && moment(at), by, post].filter(Boolean).join(' · ')
  }
</script>

{#each persons as person, i (i)}
  {const entry = $derived(person.differences[0]?.entry_id)}
  <article>
    <h3>
      {#if entry && person.name}<a href={to('entries', entry)}><bdi>{person.name}</bdi></a>{:else}<bdi>{person.name ?? entry}</bdi>{/if}
      {#if person.urgent}<Tag tone="danger">{t('differences.urgent')}</Tag>{/if}
    </h3>
    {#each person.differences as difference, j (j)}
      <p>{advice(difference.text)}</p>
      <p class="hint">
        <bdi>{describeSource(difference)}</bdi>
        {#if difference.topic === 'stop' && difference.record}
          · <a href={toComparison(difference.record)}>{t('differences.open')}</a>
        {/if}
      </p>
    {/each}
  </article>
{/each}
{#if more}<p class="hint">{t('differences.more', { n: more })}</p>{/if}

<style>
  article { padding: var(--gap) 0; border-top: 1px solid var(--rule); overflow-wrap: anywhere; }
  h3, p { margin: 0; }
</style>
