<script lang="ts">
  import { answer, api, type Schemas } from '../api'
  import Problem from '../parts/Problem.svelte'
  import { referrals } from '../referrals.svelte'
  import { recordMeasure } from '../second/measure'
  import { printPage } from '../second/print'
  import { lang } from '../words.svelte'
  import { t } from './words'

  // Lets an officer who is alone record what followed a hit, and print its handover page.
  // A measure can't be taken back, so it is chosen first and then saved.
  let { referral }: { referral: Schemas['Referral'] } = $props()
  const id = $props.id()
  const measures = $derived(referral.instruction?.measures ?? [])
  let chosen = $state<Schemas['Measure']>()
  const needsOwner = $derived(referral.instruction?.needs_owner && chosen !== 'released')
  let ownerAgreed = $state(false)
  let recipient = $state('')
  let busy = $state(false)
  let problem = $state.raw<unknown>(null)
  let printing: AbortController | undefined

  // The browser's own print command must not find a page that the record has outdated.
  const version = $derived(`${referral.changed_at} ${referral.instruction?.order}`)
  $effect(() => {
    void version
    return () => printing?.abort()
  })

  async function submit(event: SubmitEvent, send: () => Promise<void>) {
    event.preventDefault()
    if (busy) return
    busy = true
    problem = null
    try {
      await send()
    } catch (e) {
      problem = e
    }
    busy = false
  }

  async function save() {
    if (!chosen) return
    await recordMeasure(referral.id, { measure: chosen, validity_checked: (needsOwner && ownerAgreed) || undefined })
    chosen = undefined
    ownerAgreed = false
    referrals.start()
  }

  async function print() {
    printing?.abort()
    const { signal } = (printing = new AbortController())
    const params = { path: { adjudication: referral.id }, query: { recipient: recipient.trim(), language: lang() } }
    await printPage(await answer(api.GET('/v1/adjudications/{adjudication}/handover', { params, parseAs: 'text', signal })), signal)
  }
</script>

<form onsubmit={(event) => submit(event, save)}>
  {#each measures as measure (measure)}
    <button type="button" aria-pressed={chosen === measure} onclick={() => (chosen = measure)}>{t(`measure.${measure}`)}</button>
  {/each}
  {#if chosen && measures.includes(chosen)}
    {#if needsOwner}<label class="check"><input type="checkbox" required bind:checked={ownerAgreed} /> {t('shift.agreed')}</label>{/if}
    <button class="main" aria-disabled={busy}>{t(busy ? 'verdict.sending' : 'shift.save')}</button>
  {/if}
</form>
{#if referral.instruction?.can_print}
  <form onsubmit={(event) => submit(event, print)}>
    <label for={id}>{t('shift.recipient')}</label>
    <input {id} bind:value={recipient} required minlength="3" maxlength="200" autocomplete="off" />
    <button aria-disabled={busy}>{t('shift.print')}</button>
  </form>
{/if}
<Problem of={problem} />

<style>
  form { display: flex; flex-wrap: wrap; align-items: center; gap: .5rem; margin: .5rem 0; }
  [aria-pressed='true'] { border: 3px solid var(--main); }
</style>
