<script lang="ts">
  import { CornerDownRight } from 'lucide'
  import type { Schemas } from '../lib/api'
  import { colon, t } from '../lib/words.svelte'
  import EntryNow from '../referral/EntryNow.svelte'
  import { readFacts } from '../referral/facts'
  import { referrals } from '../referral/referrals.svelte'
  import { isRaised, type Standing } from '../referral/standing'
  import Line from '../ui/Line.svelte'

  // What an entry asks for. The lead's action counts only until the candidate has a record.
  // label names a further warrant of the person.
  let { candidate, record, label = '' }: { candidate: Schemas['Candidate']; record?: Standing; label?: string } = $props()
  const action = $derived.by(() => {
    if (!record) return candidate.action
    const order = record.instruction?.order
    if (order === 'decide' || order === 'confirm') return !isRaised(record) && readFacts(record)?.action
    return !record.measure && record.instruction?.action
  })
</script>

{#if !record && candidate.may_have_expired}
  <Line tone="warn">{t('card.doubt')}</Line>
{:else if action && action !== 'withheld'}
  <Line icon={CornerDownRight}><bdi>{label || t('card.action')}</bdi>{colon()}<b>{t(`action.${action}`)}</b></Line>
{:else if label}
  <Line icon={CornerDownRight}><bdi>{label}</bdi></Line>
{/if}
{#if record && record.id !== referrals.displayed}<EntryNow {record} before={candidate} />{/if}
