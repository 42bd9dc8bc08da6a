<script lang="ts">
  import { isUnacknowledged } from '../acknowledged.svelte'
  import { answer, api, type Schemas } from '../api'
  import { wordOutlook } from '../instruction'
  import Problem from '../parts/Problem.svelte'
  import { referrals } from '../referrals.svelte'
  import { session } from '../session.svelte'
  import { findOverride } from '../standing'
  import Confirmation from './Confirmation.svelte'
  import ReferralRow from './ReferralRow.svelte'
  import { t } from './words'

  // An officer's last twelve hours: what was checked, and what became of each lead and of the post's other referrals.
  // id is that of the referral that is open, or empty for the whole shift.
  let { id }: { id: string } = $props()
  const open = $derived(referrals.items?.find((r) => r.id === id))
  let openings = $state(0)
  let opened = $state('')
  let shift = $state.raw<Schemas['Shift']>()
  let problem = $state.raw<unknown>(null)
  const waiting = $derived(referrals.items?.filter((r) => r.status === 'possible'))
  const decided = $derived(referrals.items?.filter((r) => r.status !== 'possible' && !isFinishedByColleague(r)))
  const finished = $derived(referrals.items?.filter(isFinishedByColleague) ?? [])
  const counts = $derived([
    ['searches', shift?.searches], ['alerts', shift?.alerts], ['waiting', waiting?.length],
    ['confirmed', decided?.filter((r) => r.status === 'confirmed' && !r.colleague).length],
    ...(shift?.skipped ? [['skipped', shift.skipped] as const] : []),
  ] as const)

  function isFinishedByColleague(r: Schemas['Referral']) {
    const awaitsMeasure = r.id === opened || (r.instruction?.order === 'act' && (!r.measure || r.measure === 'arrested'))
    return r.colleague && r.status !== 'possible' && !awaitsMeasure && !findOverride(r) && !isUnacknowledged(r)
  }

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
    <h1>{t('nav.shift')} <span class="hint">{t('shift.period')}</span></h1>
    <Problem of={problem} />
    <dl>
      {#each counts as [name, count] (name)}<div><dt>{t(`shift.${name}`)}</dt><dd>{count ?? '–'}</dd></div>{/each}
    </dl>
    {#if !referrals.current}<p class="problem" role="status"><span aria-hidden="true">▲</span> {wordOutlook()}</p>{/if}
    <div aria-live="polite">
      {#each [['waiting', waiting], ['decided', decided]] as const as [name, list] (name)}
        {#if list?.length}
          <h2>{t(`shift.list.${name}`)}</h2>
          <ul>{#each list as referral (referral.id)}<ReferralRow {referral} bind:opened />{/each}</ul>
        {/if}
      {/each}
      {#if referrals.current && referrals.items?.length === 0}<p>{t('shift.none')}</p>{/if}
    </div>
    {#if finished.length}
      <details>
        <summary>{t('shift.list.colleagues', { n: finished.length })}</summary>
        <ul>{#each finished as referral (referral.id)}<ReferralRow {referral} bind:opened />{/each}</ul>
      </details>
    {/if}
  {/if}
</main>

<style>
  .shift { width: 100%; max-width: 44rem; margin: 0 auto; padding: .9rem .9rem 2rem; }
  h1 .hint { font-weight: 400; white-space: nowrap; }
  dl { display: grid; grid-template-columns: repeat(auto-fit, minmax(9rem, 1fr)); gap: .5rem; margin: 0; }
  dl div { display: flex; flex-direction: column-reverse; justify-content: start; padding: .4rem .8rem; }
  dl div { background: var(--card); border: 1px solid var(--line); border-radius: .6rem; }
  dt { color: var(--soft); font-size: .9rem; }
  dd { margin: 0; font-size: 1.6rem; font-weight: 700; line-height: 1.2; }
  ul { list-style: none; padding: 0; display: grid; gap: .6rem; }
</style>
