<script lang="ts">
  import type { Schemas } from '../lib/api'
  import { readFacts } from './facts'
  import { nameSubject, wordInstruction } from './instruction'
  import { isConcealed } from '../lead/outcome'
  import { referrals } from './referrals.svelte'
  import { toComparison } from '../shell/route.svelte'
  import { playOutcome } from '../lib/sound'
  import { findOverride, readStage, type Standing } from './standing'
  import { t } from '../lib/words.svelte'
  import Acknowledge from './Acknowledge.svelte'
  import EntryNow from './EntryNow.svelte'
  import Evidence from '../lead/Evidence.svelte'
  import Instruction from './Instruction.svelte'

  // What came of a referral. It takes the place of the outcome, and says what to do now.
  let { answer, lead }: { answer: Standing; lead?: Schemas['Lead'] } = $props()
  const kind = $derived(readStage(answer) === 'possible' ? 'awaits' : readStage(answer))
  const signs: Record<string, string> = { awaits: '2', confirmed: '=', not_same_person: '≠', inconclusive: '?', closed: '✓' }
  const candidate = $derived(lead?.candidates.find((c) => c.entry_id === answer.entry_id && !isConcealed(c)))
  const isOnCard = $derived(candidate || answer.document)
  // The name is left out only where the one card below has it.
  const needsName = $derived(findOverride(answer) || readFacts(answer)?.changed || !isOnCard || (lead?.candidates.length ?? 0) > 1)
  const name = $derived(lead && needsName ? nameSubject({ entry_name: candidate?.names[0]?.full, ...answer }) : '')
  const news = $derived([kind, wordInstruction(answer, kind).text, readFacts(answer)?.warnings, answer.conflict].join())

  $effect(() => {
    void news
    scrollTo({ top: 0 })
    playOutcome(kind === 'confirmed' ? 'refer' : 'need_more')
  })
  $effect(() => {
    referrals.displayed = answer.id
    return () => (referrals.displayed = '')
  })
</script>

<div class="outcome decision {kind}" data-order={findOverride(answer)} role="alert">
  <span class="sign" aria-hidden="true">{signs[kind] ?? '!'}</span>
  <div>
    <Instruction record={answer} stage={kind} tag="h1" {name} ticket={!!lead} />
    {#if lead && kind === 'call_owner'}<Evidence persons={answer.view?.evidence} part="doubts" />{/if}
    <EntryNow record={answer} before={candidate} />
    {#if kind === 'compare_again'}
      {#if lead}<a class="button" href={toComparison(answer.id)}>{t('notice.compare')}</a>{/if}
    {:else if kind !== 'awaits'}<Acknowledge record={answer} />{/if}
  </div>
</div>
