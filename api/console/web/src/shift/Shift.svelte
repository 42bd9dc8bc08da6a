<script lang="ts">
  import { Users } from 'lucide'
  import { wordOutlook } from '../referral/instruction'
  import { referrals } from '../referral/referrals.svelte'
  import { answer, api, Icon, Problem, type Schemas, session, to } from '../shell/kit'
  import Empty from '../ui/Empty.svelte'
  import Confirmation from './Confirmation.svelte'
  import ReferralRow from './ReferralRow.svelte'
  import { t } from './words'

  // An officer's last twelve hours: what was checked, and what became of each lead and of the post's other referrals.
  // id is that of the referral that is open, or empty for the whole shift.
  let { id }: { id: string } = $props()
  const open = $derived(referrals.items?.find((r) => r.id === id))
  let openings = $state(0)
  let shift = $state.raw<Schemas['Shift']>()
  let problem = $state.raw<unknown>(null)
  const isAtPost = (r: Schemas['Referral']) => r.stop?.at_post ?? r.status === 'possible'
  const waiting = $derived(referrals.items && referrals.stops.filter(isAtPost))
  const gone = $derived(referrals.stops.filter((r) => !isAtPost(r)).sort((a, b) => b.changed_at.localeCompare(a.changed_at)))
  const news = $derived(gone.filter((r) => referrals.unseen.includes(r)))
  const decided = $derived(gone.filter((r) => !r.colleague && !news.includes(r)))
  const finished = $derived(gone.filter((r) => r.colleague && !news.includes(r)))
  const counts = $derived([
    ['searches', shift?.searches], ['alerts', shift?.alerts],
    ['confirmed', referrals.items && referrals.stops.filter((r) => r.status === 'confirmed' && !r.colleague).length],
    ...(shift?.skipped ? [['skipped', shift.skipped] as const] : []),
  ] as const)

  async function readCounts() {
    try {
      shift = await answer(api.GET('/v1/me/shift'))
      problem = null
    } catch (e) {
      problem = e
    }
  }

  $effect(() => {
    if (session.reachable) void readCounts()
  })
</script>

<main id="content" class="column shift">
  {#if open}
    {#key `${open.id} ${openings}`}<Confirmation referral={open} reopen={() => openings++} />{/key}
  {:else}
    <h1>{t('nav.shift')}</h1>
    <div aria-live="polite">
      {#each [['new', news], ['waiting', waiting], ['decided', decided]] as const as [name, list] (name)}
        {#if list?.length}
          <h2>{t(`shift.list.${name}`)}</h2>
          <ul class="cards">{#each list as referral (referral.id)}<ReferralRow {referral} />{/each}</ul>
        {/if}
      {/each}
      {#if referrals.current && referrals.items?.length === 0}
        <Empty icon={Users}>
          <p>{t('shift.none')}</p>
          <a class="button" href={to('search')}>{t('shift.back')}</a>
        </Empty>
      {:else if !referrals.items && session.reachable}
        <div class="placeholder"></div>
      {/if}
    </div>
    {#if !referrals.current}<p class="problem" role="status"><Icon /> {wordOutlook()}</p>{/if}
    {#if finished.length}
      <details>
        <summary>{t('shift.list.colleagues', { n: finished.length })}</summary>
        <ul class="cards">{#each finished as referral (referral.id)}<ReferralRow {referral} />{/each}</ul>
      </details>
    {/if}
    <h2>{t('shift.period')}</h2>
    <Problem of={problem} />
    <dl>
      {#each counts as [name, count] (name)}<div class="card"><dt>{t(`shift.${name}`)}</dt><dd>{count ?? '–'}</dd></div>{/each}
    </dl>
  {/if}
</main>

<style>
  dl { display: grid; grid-template-columns: repeat(auto-fit, minmax(9rem, 1fr)); gap: var(--gap); margin: 0; }
  dl div { display: flex; flex-direction: column-reverse; justify-content: start; }
  dt { color: var(--soft); font-size: var(--text-small); }
  dd { margin: 0; font-size: var(--text-title); font-weight: 700; }
</style>
