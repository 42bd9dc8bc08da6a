<!-- The review of a dismissal, and the way back to a record whose entry is in force again. Each takes one tap. -->
<script lang="ts">
  import { Check, RotateCcw } from 'lucide'
  import { readEnding } from '../referral/facts'
  import { Icon, Line, listed, Problem, type Schemas } from '../shell/kit'
  import Actions from '../ui/Actions.svelte'
  import { isAbsent } from './names'
  import type { Opened } from './record.svelte'
  import { t } from './words'

  let { one, record }: { one: Opened; record: Schemas['Adjudication'] } = $props()
  const form = $derived(one.verdict)
  const verdicts = $derived(record.instruction?.verdicts ?? [])
  const awaitsReview = $derived(record.attention === 'dismissed')
  const given = $derived(record.steps.filter((step) => step.verdict === record.status && !step.late).at(-1)?.grounds ?? [])
  const grounds = $derived(listed(isAbsent(record) ? [t('absent.said')] : given.map((ground) => t(`ground.${ground}`))).toLowerCase())
  const help = $derived(record.overruled ? 'attention.overruled.help' : 'attention.dismissed.help')
  const agree = () => one.review(record.status, given, isAbsent(record) || undefined)
</script>

{#if awaitsReview || (readEnding(record) && verdicts.includes('possible'))}
  <Line tone="warn">{awaitsReview ? t(help, { grounds }) : t('release.again')}</Line>
  <Actions>
    {#if awaitsReview && verdicts.includes(record.status)}
      <button type="button" aria-disabled={form.sending} onclick={agree}><Icon of={Check} />{t('attention.agree')}</button>
    {/if}
    {#if verdicts.includes('possible')}
      <button type="button" aria-disabled={form.sending} onclick={() => one.review('possible', [])}>
        <Icon of={RotateCcw} />{t('verdict.reopen')}
      </button>
    {/if}
  </Actions>
{/if}
<Problem of={form.problem} />
