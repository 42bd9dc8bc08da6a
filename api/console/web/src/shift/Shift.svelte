<script lang="ts">
  import { session } from '../account/session.svelte'
  import { answer, api, type Schemas } from '../lib/api'
  import { wordOutlook } from '../referral/instruction'
  import { referrals } from '../referral/referrals.svelte'
  import Icon from '../ui/Icon.svelte'
  import Problem from '../ui/Problem.svelte'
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

<main id="content" class="shift">
  {#if open}
    {#key `${open.id} ${openings}`}<Confirmation referral={open} reopen={() => openings++} />{/key}
  {:else}
    <h1>{t('nav.shift')}</h1>
    <div aria-live="polite">
      {#each [['new', news], ['waiting', waiting], ['decided', decided]] as const as [name, list] (name)}
        {#if list?.length}
          <h2>{t(`shift.list.${name}`)}</h2>
          <ul>{#each list as referral (referral.id)}<ReferralRow {referral} />{/each}</ul>
        {/if}
      {/each}
      {#if referrals.current && referrals.items?.length === 0}<p>{t('shift.none')}</p>{/if}
    </div>
    {#if !referrals.current}<p class="problem" role="status"><Icon /> {wordOutlook()}</p>{/if}
    {#if finished.length}
      <details>
        <summary>{t('shift.list.colleagues', { n: finished.length })}</summary>
        <ul>{#each finished as referral (referral.id)}<ReferralRow {referral} />{/each}</ul>
      </details>
    {/if}
    <h2>{t('shift.period')}</h2>
    <Problem of={problem} />
    <dl>
      {#each counts as [name, count] (name)}<div><dt>{t(`shift.${name}`)}</dt><dd>{count ?? '–'}</dd></div>{/each}
    </dl>
  {/if}
</main>

<style>
  .shift { width: 100%; max-width: 44rem; margin: 0 auto; padding: .9rem .9rem 2rem; }
  dl { display: grid; grid-template-columns: repeat(auto-fit, minmax(9rem, 1fr)); gap: .5rem; margin: 0; }
  dl div { display: flex; flex-direction: column-reverse; justify-content: start; padding: .4rem .8rem; }
  dl div { background: var(--card); border: 1px solid var(--line); border-radius: .6rem; }
  dt { color: var(--soft); font-size: .9rem; }
  dd { margin: 0; font-size: 1.6rem; font-weight: 700; line-height: 1.2; }
  ul { list-style: none; padding: 0; display: grid; gap: .6rem; }
</style>
