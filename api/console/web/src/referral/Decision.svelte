<script lang="ts">
  import type { Snippet } from 'svelte'
  import Evidence from '../lead/Evidence.svelte'
  import { isConcealed } from '../lead/outcome'
  import type { Schemas } from '../lib/api'
  import { playOutcome } from '../lib/sound'
  import { t } from '../lib/words.svelte'
  import { toComparison } from '../shell/route.svelte'
  import Banner from '../ui/Banner.svelte'
  import Acknowledge from './Acknowledge.svelte'
  import EntryNow from './EntryNow.svelte'
  import { readFacts } from './facts'
  import { nameSubject, wordInstruction } from './instruction'
  import Instruction from './Instruction.svelte'
  import { looks } from './looks'
  import { referrals } from './referrals.svelte'
  import { findOverride, readStage, type Standing } from './standing'

  // What came of a referral. It takes the place of the outcome, and says what to do now.
  let { answer, lead, children }: { answer: Standing; lead?: Schemas['Lead']; children?: Snippet } = $props()
  const kind = $derived(readStage(answer) === 'possible' ? 'awaits' : readStage(answer))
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

<Banner kind="decision {kind}" order={findOverride(answer)} icon={looks[kind]?.[0]} tone={looks[kind]?.[1]} isAlert>
  <Instruction record={answer} stage={kind} tag="h1" {name} ticket={!!lead} />
  {@render children?.()}
  {#if lead && kind === 'call_owner'}<Evidence persons={answer.view?.evidence} part="doubts" />{/if}
  <EntryNow record={answer} before={candidate} />
  {#if kind === 'compare_again'}
    {#if lead}<a class="button" href={toComparison(answer.id)}>{t('notice.compare')}</a>{/if}
  {:else if kind !== 'awaits'}<Acknowledge record={answer} />{/if}
</Banner>
