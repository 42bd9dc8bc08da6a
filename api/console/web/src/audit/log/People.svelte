<!-- Who did what, how often and when. Those who searched come first. -->
<script lang="ts">
  import { moment, number, type Schemas, t, Table, Tag, word } from '../../office/kit'

  let { people }: { people: Schemas['AuditActor'][] } = $props()
  const hasSearched = (person: Schemas['AuditActor']) => person.acts.some((act) => act.operation === 'match')
  const rows = $derived([...people.filter(hasSearched), ...people.filter((person) => !hasSearched(person))])
</script>

<Table label={t('trail.title')} heads={[t('audit.who'), t('audit.what'), t('audit.time')]} {rows} key={(p) => p.principal} none="">
  {#snippet row({ name, acts, first, last })}
    <th scope="row"><bdi>{name || '–'}</bdi></th>
    <td>
      {#each acts as { count, operation, refused }, i (i)}
        <div>{number(count)} × {word('operation', operation)} {#if refused}<Tag tone="warn">{t('trail.refused')}</Tag>{/if}</div>
      {/each}
    </td>
    <td>{[...new Set([moment(first), moment(last)])].join(' – ')}</td>
  {/snippet}
</Table>
