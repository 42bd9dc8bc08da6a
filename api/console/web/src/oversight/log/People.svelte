<!-- Who did what, how often and when. -->
<script lang="ts">
  import type { Schemas } from '../../lib/api'
  import { moment, word } from '../../lib/words.svelte'
  import { number, t } from '../../office/words'

  let { people }: { people: Schemas['AuditActor'][] } = $props()
</script>

<ul class="people">
  {#each people as person (person.principal)}
    {@const [first, last] = [moment(person.first), moment(person.last)]}
    <li class="panel">
      <strong><bdi>{person.name || '–'}</bdi></strong>
      <p class="note">{first === last ? first : `${first} → ${last}`}</p>
      {#each person.acts as act (act)}
        <div class="deed" class:bad={act.refused}>
          <b>{number(act.count)}&nbsp;×</b>
          <span>{word('operation', act.operation)} {act.refused ? `✕ ${t('trail.refused')}` : ''}</span>
        </div>
      {/each}
    </li>
  {/each}
</ul>

<style>
  ul { list-style: none; padding: 0; display: grid; gap: .6rem; grid-template-columns: repeat(auto-fill, minmax(min(20rem, 100%), 1fr)); }
  ul { max-width: none; overflow-wrap: anywhere; }
  li.panel { margin: 0; }
  p { margin: 0 0 .3rem; }
  .deed { display: flex; gap: .5rem; font-size: .95rem; }
  b { flex: none; }
</style>
