<!-- What a partner is shown of single entries beyond the policy: of one entry, or of all. -->
<script lang="ts">
  import { onMount } from 'svelte'
  import { answer, api } from '../lib/api'
  import { moment } from '../lib/words.svelte'
  import Act from '../machines/Act.svelte'
  import { readAdministrators } from '../machines/administrators'
  import Shown from '../office/parts/Shown.svelte'
  import Table from '../office/parts/Table.svelte'
  import { Reading } from '../office/read.svelte'
  import { t } from '../office/words'
  import { to } from '../shell/route.svelte'
  import { nameGroups } from './policy'

  let { partner: country, entry }: { partner: string; entry?: string } = $props()
  const all = new Reading(async (consistency) => {
    const { items } = await answer(api.GET('/v1/partners/{country}/disclosures', { params: { path: { country }, query: { consistency } } }))
    return items.filter((one) => !entry || one.entry_id === entry)
  })
  const administrators = readAdministrators()
  const heads = $derived([t('policy.groups'), t('reason'), t('actions')])
  onMount(() => all.look())
</script>

<Shown of={all}>
  {#snippet children(rows)}
    {#if rows.length || !entry}
      <Table label={t('policy.groups')} {heads} {rows} key={(one) => one.entry_id} none={t('disclosed.none')}>
        {#snippet row({ entry_id: id, groups, reason: why, decided_at: at, decided_by: by })}
          <th scope="row">{nameGroups(groups)} {#if !entry}<a class="line" href={to('entries', id)}>{t('returned.open')}</a>{/if}</th>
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
