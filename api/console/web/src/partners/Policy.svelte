<script lang="ts">
  import { onMount } from 'svelte'
  import { answer, api, type Schemas } from '../lib/api'
  import { country, listed, moment, t as common } from '../lib/words.svelte'
  import Shown from '../office/parts/Shown.svelte'
  import Table from '../office/parts/Table.svelte'
  import { who } from '../office/people.svelte'
  import { Reading } from '../office/read.svelte'
  import { readOffices } from '../office/services'
  import { t } from '../office/words'
  import OfficeWarnings from '../settings/accounts/OfficeWarnings.svelte'
  import Between from './Between.svelte'
  import Caveat from './Caveat.svelte'
  import Limits from './decisions/Limits.svelte'
  import TermsTable from './decisions/TermsTable.svelte'
  import Disclosed from './Disclosed.svelte'
  import Grant from './Grant.svelte'

  /** Who may see what. */
  let { partners, changed }: { partners: string[]; changed: () => Promise<void> } = $props()
  type P = Schemas['SharingPolicy']
  const policy = new Reading<P>((consistency) => answer(api.GET('/v1/sharing-policy', { params: { query: { consistency } } })))
  let granting = $state<{ partner: string; at: number } | null>(null)
  let caveat = $state<string | null>(null)
  /** The place of a rule between services, -1 for a new one. */
  let rule = $state<number | null>(null)
  let disclosed = $state(false)
  const offices = new Reading(readOffices)
  onMount(() => policy.look())
  onMount(() => offices.look())
  /** A change of the policy also changes why nothing flows. */
  export async function refresh() {
    await Promise.all([policy.look(), offices.look(), changed()])
  }

  /** All grants with their places, and a line for each partner that has none. */
  const grants = (p: P) => [
    ...p.grants.map((g, at) => ({ ...g, at })),
    ...partners.filter((partner) => !p.grants.some((g) => g.partner === partner)).map((partner) => ({ partner, at: -1 })),
  ].sort((a, b) => a.partner.localeCompare(b.partner) || a.at - b.at) as (Schemas['SharingGrant'] & { at: number })[]
  const groups = (all?: readonly Schemas['FieldGroup'][]) => (all?.length ? listed(all.map((g) => t(`group.${g}`))) : t('policy.nothing'))
</script>

<h2>{t('policy.title')}</h2>
<p>{t('policy.help')}</p>
<Shown of={policy}>
  {#snippet children(p)}
    <Table label={t('policy.title')} heads={[t('partner.country'), t('policy.groups'), t('policy.categories'), t('documents.title'), t('actions')]} rows={grants(p)} key={(g) => `${g.partner}/${g.at}`} none={t('partners.none')}>
      {#snippet row(g)}
        <th scope="row">{country(g.partner)}</th>
        <td>{groups(g.groups)}</td>
        <td>{g.categories?.length ? listed(g.categories.map((c) => common(`category.${c}`))) : g.groups?.length ? t('all') : '–'}</td>
        <td>{t(g.reports ? 'yes' : 'no')}</td>
        <td class="act"><button type="button" class="quiet" aria-label={t('policy.change.of', { name: country(g.partner) })} onclick={() => (granting = g)}>{t('entry.edit')}</button></td>
      {/snippet}
    </Table>
    <h3>{t('policy.caveats')}</h3>
    <p class="hint">{t('policy.caveats.help')}</p>
    <Table label={t('policy.caveats')} heads={[t('policy.caveat'), t('policy.withheld'), t('actions')]} rows={p.caveats} key={(c) => c.caveat} none={t('policy.caveats.none')}>
      {#snippet row(c)}
        <th scope="row"><bdi>{c.caveat}</bdi></th>
        <td>{groups(c.withhold)}</td>
        <td class="act"><button type="button" class="quiet" aria-label={t('policy.change.of', { name: c.caveat })} onclick={() => (caveat = c.caveat)}>{t('entry.edit')}</button></td>
      {/snippet}
    </Table>
    <p><button type="button" onclick={() => (caveat = '')}>{t('policy.caveat.add')}</button></p>
    {#if partners.length}
      <details bind:open={disclosed}>
        <summary>{t('disclosed.title')}</summary>
        {#if disclosed}<Disclosed {partners} />{/if}
      </details>
    {/if}
    <h3>{t('policy.services')}</h3>
    <p class="hint">{t('policy.services.help')}</p>
    <OfficeWarnings warnings={offices.value?.warnings} />
    <Table label={t('policy.services')} heads={[t('policy.service'), t('policy.of'), t('policy.groups'), t('policy.categories'), t('documents.title'), t('actions')]} rows={(p.services ?? []).map((g, at) => ({ ...g, at }))} key={(g) => `${g.at}`} none={t('policy.services.none')}>
      {#snippet row(g)}
        <th scope="row"><bdi>{g.service || t('policy.others')}</bdi></th>
        <td><bdi>{g.of || t('policy.others')}</bdi></td>
        <td>{groups(g.groups)}</td>
        <td>{g.categories?.length ? listed(g.categories.map((c) => common(`category.${c}`))) : t('all')}</td>
        <td>{t(g.reports ? 'yes' : 'no')}</td>
        <td class="act"><button type="button" class="quiet" aria-label={t('policy.change.of', { name: g.service || t('policy.others') })} onclick={() => (rule = g.at)}>{t('entry.edit')}</button></td>
      {/snippet}
    </Table>
    <p><button type="button" onclick={() => (rule = -1)}>{t('policy.service.add')}</button></p>
    <TermsTable policy={p} {partners} done={refresh} />
    <Limits policy={p} done={refresh} />
    {#if p.decided_at}<p class="hint">{t('policy.decided', { revision: p.revision, at: moment(p.decided_at), by: who(p.decided_by ?? '') })}</p>{/if}
    {#if granting}<Grant policy={p} {...granting} done={refresh} close={() => (granting = null)} />
    {:else if caveat !== null}<Caveat policy={p} {caveat} done={refresh} close={() => (caveat = null)} />
    {:else if rule !== null}<Between policy={p} at={rule} done={refresh} close={() => (rule = null)} />{/if}
  {/snippet}
</Shown>
