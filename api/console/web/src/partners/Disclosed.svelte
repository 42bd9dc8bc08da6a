<script lang="ts">
  import { onMount } from 'svelte'
  import { answer, api, type Schemas } from '../lib/api'
  import { country, listed, moment } from '../lib/words.svelte'
  import Ask from '../office/parts/Ask.svelte'
  import Shown from '../office/parts/Shown.svelte'
  import Table from '../office/parts/Table.svelte'
  import { knowPeople, who } from '../office/people.svelte'
  import { Reading } from '../office/read.svelte'
  import { Sending } from '../office/send.svelte'
  import { t } from '../office/words'
  import { to } from '../shell/route.svelte'

  /** What partners are shown of single entries beyond the policy; of one entry, or of all. */
  let { partners, entry }: { partners: string[]; entry?: string } = $props()
  type One = Schemas['PartnerDisclosure'] & { partner: string }
  const all = new Reading<One[]>(async (consistency) => {
    const lists = await Promise.all(partners.map(async (partner) => {
      const { items } = await answer(api.GET('/v1/partners/{country}/disclosures', { params: { path: { country: partner }, query: { consistency } } }))
      return items.map((d) => ({ ...d, partner }))
    }))
    return lists.flat().filter((d) => !entry || d.entry_id === entry)
  })
  const parts = (d: One) => listed(d.groups.map((g) => t(`group.${g}`)))
  const sending = new Sending()
  let ending = $state.raw<One | null>(null)
  onMount(() => {
    void knowPeople()
    void all.look()
  })

  async function end(reason: string) {
    const { partner, entry_id, groups } = ending!
    const body = { groups, reason, end: true }
    const got = await sending.run([partner, entry_id, body], (key, signal) => answer(api.POST('/v1/partners/{country}/entries/{entry}/disclosure', {
      params: { path: { country: partner, entry: entry_id }, header: { 'Idempotency-Key': key } }, body, signal,
    })))
    if (got) void all.look()
    return !!got
  }
</script>

<Shown of={all}>
  {#snippet children(list)}
    {#if list.length || !entry}
      <Table label={t('disclosed.title')} heads={[...(entry ? [] : [t('partner.country')]), t('policy.groups'), t('reason'), t('actions')]} rows={list} key={(d) => `${d.partner}/${d.entry_id}`} none={t('disclosed.none')}>
        {#snippet row(d)}
          {#if entry}<th scope="row">{parts(d)}</th>
          {:else}
            <th scope="row">{country(d.partner)} <a class="id" href={to('entries', d.entry_id)}>{d.entry_id.slice(0, 12)}…</a></th>
            <td>{parts(d)}</td>
          {/if}
          <td><bdi>{d.reason}</bdi><span class="note">{moment(d.decided_at)}, {who(d.decided_by)}</span></td>
          <td class="act"><button type="button" class="quiet" onclick={() => (ending = d)}>{t('disclosed.end')}</button></td>
        {/snippet}
      </Table>
    {/if}
  {/snippet}
</Shown>
{#if ending}
  <Ask title={t('disclosed.end')} go={t('disclosed.end')} {sending} submit={end} close={() => (ending = null)} reason={t('reason')} hint={t('reason.hint')}><p>{t('disclosed.end.help')}</p></Ask>
{/if}
