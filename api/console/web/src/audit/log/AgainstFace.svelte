<!-- The leads that somebody confirmed although the face differed, even if that was taken back. -->
<script lang="ts">
  import { answer, api, moment, t, Table, to } from '../../office/kit'
  import { nameStatus } from '../../stop/names'
  import Paged from './Paged.svelte'

  const read = (before?: string) => answer(api.GET('/v1/adjudications', { params: { query: { against_face: true, limit: 50, before } } }))
  const heads = $derived([t('decided.ticket'), t('audit.time'), t('post'), t('audit.who'), t('decided.outcome')])
</script>

<Paged {read}>
  {#snippet children({ items })}
    <Table label={t('decided.against_face')} {heads} rows={items} key={(a) => a.id} none={t('faces.none')}>
      {#snippet row(a)}
        {const logins = $derived(a.steps.filter((step) => step.verdict === 'confirmed').map((step) => step.by_login ?? step.by))}
        <th scope="row"><a href={to('second', a.id)}>{a.stop ? `№ ${a.stop.ticket}` : t('decided.unticketed')} {a.entry_name}</a></th>
        <td>{moment(a.searched_at)}</td>
        <td><bdi>{a.post}</bdi></td>
        <td>{[...new Set(logins)].join(', ')}</td>
        <td>{nameStatus(a)}</td>
      {/snippet}
    </Table>
  {/snippet}
</Paged>
