<!-- What a partner is shown of single entries beyond the policy: of one entry, or of all. -->
<script lang="ts">
  import { readAdministrators } from '../upkeep/administrators'
  import { Act, answer, api, moment, Shown, startReading, t, Table, to } from '../office/kit'
  import { nameGroups } from './policy'

  let { partner: country, entry }: { partner: string; entry?: string } = $props()
  const all = startReading(async (consistency) => {
    const { items } = await answer(api.GET('/v1/partners/{country}/disclosures', { params: { path: { country }, query: { consistency } } }))
    return items.filter((one) => !entry || one.entry_id === entry)
  })
  const administrators = readAdministrators()
  const heads = $derived([t('policy.groups'), t('reason'), t('actions')])
</script>

<Shown of={all}>
  {#snippet children(rows)}
    {#if rows.length || !entry}
      <Table label={t('policy.groups')} {heads} {rows} key={(one) => one.entry_id} none={t('disclosed.none')}>
        {#snippet row({ entry_id: id, groups, reason: why, decided_at: at, decided_by: by })}
          <th scope="row">{nameGroups(groups)} {#if !entry}<a class="line" href={to('entries', id)}>{t('entry.open')}</a>{/if}</th>
          <td><bdi>{why}</bdi><span class="note">{moment(at)}, {#await administrators then name}{name(by)}{/await}</span></td>
          <td class="act">
            <Act look="quiet" label={t('disclosed.end')} help={t('disclosed.end.help')} asksReason body={groups} done={() => all.look()}
              send={({ header, reason, signal }) => answer(api.POST('/v1/partners/{country}/entries/{entry}/disclosure', {
                params: { path: { country, entry: id }, header }, body: { groups, reason, end: true }, signal,
              }))} />
          </td>
        {/snippet}
      </Table>
    {/if}
  {/snippet}
</Shown>
