<script lang="ts">
  import { surely } from '../lib/surely'
  import { acknowledge } from '../referral/acknowledged.svelte'
  import { dropUnsent, listUnsent, type UnsentReferral } from '../referral/unsent'
  import { answer, api, moment, Problem, Refused, session } from '../shell/kit'
  import { t } from './words'

  // Offers to send, one by one, the referrals that an earlier session or page has left on this device.
  // Only the referral goes, in the sender's name: nobody confirms an identity for a colleague.
  const isUnderWay = (referral: UnsentReferral) => session.unsent > 0 && referral.login === session.me?.name
  let stranded = $state.raw(listUnsent().filter((referral) => !isUnderWay(referral)).sort((a, b) => a.at - b.at))
  let outcome = $state<'sent' | 'known' | 'refused'>()
  let sending = $state(false)
  let problem = $state.raw<unknown>(null)

  /** Reports whether only the node's answer was lost. A supervisor's referral would then open a decided record again. */
  async function hasArrived({ entry_id, query }: UnsentReferral) {
    if (!session.may('verdicts.decide')) return false
    const { items } = await answer(api.GET('/v1/adjudications', { params: { query: { entry_id, limit: 500 } } }))
    return items.some((record) => record.query_id === query && record.steps.length > 0)
  }

  async function postReferral({ receipt, entry_id }: UnsentReferral) {
    const body = { receipt, entry_id, verdict: 'possible' as const }
    const taken = await surely((key, signal) =>
      api.POST('/v1/adjudications', { params: { header: { 'Idempotency-Key': key } }, body, signal }))
    // From now on the sender hears of the record's decision.
    if (taken.instruction?.order === 'decide') acknowledge({ ...taken, entry_id, awaits: false })
  }

  async function sendReferral(referral: UnsentReferral) {
    if (sending) return
    sending = true
    problem = null
    try {
      const isKnown = await hasArrived(referral)
      if (!isKnown) await postReferral(referral)
      dropUnsent(referral)
      outcome = isKnown ? 'known' : 'sent'
    } catch (e) {
      if (e instanceof Refused && e.problem.code === 'bad_transition') outcome = 'known'
      else if (e instanceof Refused && [400, 404, 409, 422].includes(e.problem.status)) outcome = 'refused'
      else problem = e
    }
    sending = false
  }

  function closeReferral(referral: UnsentReferral) {
    dropUnsent(referral)
    stranded = stranded.slice(1)
    outcome = undefined
  }
</script>

{#if stranded[0]}
  {const referral = $derived(stranded[0])}
  <aside class="problem stranded" aria-labelledby="stranded-title">
    <strong id="stranded-title">{t('stranded.title', { name: referral.login, time: moment(referral.at) })}</strong>
    <p role="alert">{t(`stranded.${outcome ?? 'waits'}`)}</p>
    {#if outcome}
      <button type="button" onclick={() => closeReferral(referral)}>{t('notice.seen')}</button>
    {:else if session.may('verdicts.give')}
      <button type="button" class="main" aria-disabled={sending} onclick={() => sendReferral(referral)}>
        {t(sending ? 'verdict.sending' : 'stranded.send')}
      </button>
    {/if}
    <Problem of={problem} />
  </aside>
{/if}

<style>
  .stranded { margin: .6rem .9rem 0; }
</style>
