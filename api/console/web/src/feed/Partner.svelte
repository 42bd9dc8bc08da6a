<!-- One partner: whether we are in step, its files, and the rare acts. A country that is none keeps its rules for a new pairing. -->
<script lang="ts">
  import Facts from '../upkeep/Facts.svelte'
  import { shortenAge } from '../upkeep/posts'
  import { Act, answer, api, Card, country, moment, Note, number, PageTabs, type Schemas, Stat, t } from '../office/kit'
  import Courier from './Courier.svelte'
  import Decisions from './decisions/Decisions.svelte'
  import TermsCard from './decisions/TermsCard.svelte'
  import Disclosed from './Disclosed.svelte'
  import { countUnconfirmed, judgePartner, listTrouble } from './exchange'
  import Export from './Export.svelte'
  import Grant from './Grant.svelte'
  import { describeRule, findTerms, type Policy } from './policy'

  type Props = { code: string; partner?: Schemas['Partner']; isFormer: boolean; policy: Policy; tab: string; done: () => unknown }
  let { code, partner, isFormer, policy, tab, done }: Props = $props()
  const name = $derived(country(code))
  const path = $derived({ country: code })
  const grants = $derived(policy.grants.filter((grant) => grant.partner === code))
  const sending = $derived(partner?.sending)
  const tabs: [string, string][] = $derived([
    ['', t('tab.overview')], ['files', t('courier.title')], ['disclosed', t('disclosed.title')], ['acts', t('page.acts')],
  ])
  /** Nothing could be taken back from the partner at its removal. */
  let keepsList = $state(false)

  function noteRemoval(removal: { not_taken_back?: boolean }) {
    keepsList = !!removal.not_taken_back
    done()
  }
</script>

{#snippet agreement()}
  <div class="halves">
    <Card title={t('page.gets')}>
      {#snippet aside()}{#if grants.length < 2}<Grant {policy} partner={code} was={grants[0]} {done} />{/if}{/snippet}
      {#each grants.length ? grants : [undefined] as was, i (i)}
        <Facts of={describeRule(was)} />
        {#if grants.length > 1}<div class="does"><Grant {policy} partner={code} {was} {done} /></div>{/if}
      {/each}
      <p class="hint">{t('policy.help')}</p>
    </Card>
    <TermsCard {policy} partner={code} {done} />
  </div>
{/snippet}

{#if partner}
  <PageTabs label={name} {tabs} asked={tab} address={(key) => `#/partners/${code}${key && `/${key}`}`}>
    {#snippet children(shown)}
      {#if shown === 'files'}<Courier {partner} {done} />
      {:else if shown === 'disclosed'}<Card title={t('disclosed.title')}><Disclosed partner={code} /></Card>
      {:else if shown === 'acts'}
        <Card title={t('page.acts')}>
          <ul class="rows">
            <Act look="row" label={t('partner.rotate')} title="{t('partner.rotate')} · {name}" help={t('partner.rotate.help')} {done}
              send={({ header, signal }) => answer(api.POST('/v1/partners/{country}/rotate', { params: { path, header }, signal }))} />
            <Act look="row" label={t('partner.remove')} title="{t('partner.remove')} · {name}" cost={{ remove_partner: code }}
              help={t('partner.remove.help', { n: sending?.records ?? 0 })} done={noteRemoval}
              send={({ header, signal }) => answer(api.DELETE('/v1/partners/{country}', { params: { path, header }, signal }))} />
          </ul>
        </Card>
      {:else}
        {const { receiving } = $derived(partner)}
        {const askedAt = $derived(sending?.asked_at)}
        {const { tone, state: figure } = $derived(judgePartner(partner, findTerms(code, policy).paused))}
        {const unconfirmed = $derived(countUnconfirmed(partner))}
        <div class="stats">
          <Stat label={t('column.status')} {figure} {tone} note={askedAt && t('partner.asked', { at: moment(askedAt) })} />
          <Stat label={t('partner.sees')} figure={number(sending?.records ?? 0)}
            note={unconfirmed === undefined ? undefined : t('partner.unconfirmed', { n: unconfirmed })} />
          <Stat label={t('partner.gives')} figure={receiving ? number(receiving.entries) : '–'}
            note={receiving?.behind ? t('node.lag', { n: receiving.behind }) : undefined} />
          <Stat label={t('node.age')} figure={receiving?.verified_at ? shortenAge(receiving.age_ms) : '–'}
            note={receiving?.verified_at && t('partner.signed', { at: moment(receiving.verified_at) })} />
        </div>
        {#each listTrouble(partner) as text, i (i)}<Note>{text}</Note>{/each}
        {#key policy}<Decisions partner={code} />{/key}
        {@render agreement()}
      {/if}
    {/snippet}
  </PageTabs>
{:else}
  {#if keepsList}<Note role="alert">{t('former.kept', { name })}</Note>{/if}
  <Note tone={isFormer ? 'warn' : 'calm'}>{t(isFormer ? 'former.lacks' : 'partner.absent')}</Note>
  {#if isFormer}
    <Card title={t('today.tasks')}>
      <ul class="rows">
        <Export country={code} />
        <Act look="row" label={t('former.forget')} help={t('former.forget.help')} {done} failed={done} send={({ header, signal }) =>
          answer(api.DELETE('/v1/partners/{country}', { params: { path, header, query: { forget: true } }, signal }))} />
      </ul>
    </Card>
  {/if}
  {@render agreement()}
{/if}
