<!-- What the second line does next on a stop: the verdicts, the measure, or the form of the act that is under way. -->
<script lang="ts">
  import { Check, LockOpen, Split as Fork } from 'lucide'
  import { nameVerdict } from '../lead/verdict.svelte'
  import { isDismissal } from '../referral/standing'
  import { Icon, Line, type Schemas, session } from '../shell/kit'
  import Actions from '../ui/Actions.svelte'
  import { recordAbsence } from './absence'
  import Act from './Act.svelte'
  import Clearance from './Clearance.svelte'
  import Grounds from './Grounds.svelte'
  import Measures from './Measures.svelte'
  import Notices from './Notices.svelte'
  import { hasConfirmed, hasLeft, isUndecided, listVerdicts } from './offers'
  import type { Opened } from './record.svelte'
  import Review from './Review.svelte'
  import Split from './Split.svelte'
  import Verdicts from './Verdicts.svelte'
  import { t } from './words'
  import WrongAttachment from './WrongAttachment.svelte'

  let { one, record, attachment }: { one: Opened; record: Schemas['Adjudication']; attachment: Schemas['Attachment'] | null } = $props()
  const form = $derived(one.verdict)
  const decides = $derived(session.may('verdicts.decide') && !one.mustLookAgain)
  const offered = $derived(decides ? listVerdicts(record) : [])
  const canReopen = $derived(decides && record.instruction?.verdicts?.includes('possible'))
  const chosen = $derived([...offered, ...(canReopen ? ['possible' as const] : [])].find((verdict) => verdict === form.verdict))
  const act = $derived(decides && one.act)
  const compares = $derived(isUndecided(record) && offered.length > 0)
  const canDeny = $derived(!compares && offered.length > 0 && !hasLeft(record))
  const canClear = $derived(record.instruction?.can_clear || record.clearance)
  const isRuledOut = $derived(record.status === 'not_same_person' && !record.document && !record.object && !record.discreet)
  const isSaved = $derived(hasConfirmed(record) || (form.taken && isDismissal(record.status) && form.said === record.status))
  let absenceProblem = $state.raw<unknown>(null)

  async function saveAbsence() {
    const shown = one // This component may be gone when the verdict is taken.
    absenceProblem = await recordAbsence(shown.verdict)
    if (!absenceProblem) shown.closeActs()
  }
</script>

{#snippet denial()}<Verdicts {one} {record} />{/snippet}

<Notices {one} {record} />
{#if act === 'split' || act === 'join' || act === 'free'}
  <Split {one} {record} {act} />
{:else if act === 'wrong' && attachment}
  <WrongAttachment {one} {attachment} />
{:else if act === 'absent'}
  <Act title={t('absent.ask')} label={t('absent.save')} isBusy={form.sending} problem={absenceProblem} save={saveAbsence}
    cancel={() => one.closeActs()}><p>{t('absent.help')}</p></Act>
{:else}
  {#if isSaved && !chosen}
    <p class="taken hint" role="status">
      <Icon of={Check} /> {t('verdict.taken', { verdict: nameVerdict(record.awaits ? 'confirmed' : record.status, !!record.document) })}
    </p>
  {/if}
  {#if form.last?.kept && !record.unsent && !session.me?.stamp.connected}
    <div role="status"><Line tone="warn">{t('verdict.kept')}</Line></div>
  {/if}
  {#if compares}<div class="offer" role="group" aria-label={t('verdict.title')}><Verdicts {one} {record} /></div>{/if}
  {#if chosen && !one.isReviewing}
    {#key chosen}<Grounds {one} {record} verdict={chosen} />{/key}
  {:else}
    {#if !(canClear && one.clearance.open)}
      <Measures {record} form={one.followUp} isStale={one.mustLookAgain} version={one.correction.saves}
        children={canDeny ? denial : undefined} />
    {/if}
    {#if decides && record.instruction?.can_say_free_again}
      <Actions><button type="button" onclick={() => one.openAct('free')}><Icon of={LockOpen} />{t('free.title')}</button></Actions>
    {/if}
    {#if decides}<Review {one} {record} />{/if}
    {#if canClear || isRuledOut}<Clearance {one} {record} />{/if}
    <!-- Another person under the same ticket may well be another traveller. -->
    {#if decides && record.instruction?.can_split && record.status === 'not_same_person'}
      <Actions><button type="button" onclick={() => one.openAct('split')}><Icon of={Fork} />{t('split.title')}</button></Actions>
    {/if}
  {/if}
{/if}

<style>
  .offer, .taken { margin: 0; }
  @media (min-width: 60rem) {
    .offer > :global(button) { flex: 0 1 auto; gap: var(--gap); padding-inline: 1rem; }
  }
</style>
