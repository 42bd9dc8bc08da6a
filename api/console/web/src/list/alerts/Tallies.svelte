<!-- The active entries by when they alert. With before, a number that has changed stands beside its earlier value. -->
<script lang="ts">
  import { number, t, Table } from '../../office/kit'
  import { conditions, type Counts, lists } from './counts'

  let { label, counts, before = counts }: { label: string; counts: Counts; before?: Counts } = $props()
  const rows = $derived(lists.filter((list) => list === 'own' || conditions.some((when) => counts[list][when] + before[list][when])))
  const heads = $derived([t('alerts.lists'), ...conditions.map((when) => t(`alerts.${when}`))])
</script>

<Table {label} {heads} {rows} key={(list) => list} none="">
  {#snippet row(list)}
    <th scope="row">{t(`alerts.${list}`)}</th>
    {#each conditions as when (when)}
      {const [was, is] = $derived([before[list][when], counts[list][when]])}
      <td>{was === is ? number(is) : `${number(was)} → ${number(is)}`}</td>
    {/each}
  {/snippet}
</Table>
