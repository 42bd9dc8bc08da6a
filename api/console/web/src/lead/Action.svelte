<script lang="ts">
  import type { Schemas } from '../lib/api'
  import { readFacts } from '../referral/facts'
  import { referrals } from '../referral/referrals.svelte'
  import { isRaised, type Standing } from '../referral/standing'
  import { colon, t, word } from '../lib/words.svelte'
  import EntryNow from '../referral/EntryNow.svelte'

  // What an entry asks for. The lead's action counts only until the candidate has a record.
  let { candidate, record }: { candidate: Schemas['Candidate']; record?: Standing } = $props()
  const action = $derived.by(() => {
    if (!record) return candidate.action
    const order = record.instruction?.order
    if (order === 'decide' || order === 'confirm') return !isRaised(record) && readFacts(record)?.action
    return !record.measure && record.instruction?.action
  })
</script>

{#if !record && candidate.may_have_expired}
  <p class="action"><span aria-hidden="true">▲</span> {t('card.doubt')}</p>
{:else if action && action !== 'withheld'}
  <p>
    {t('card.action')}{colon()}<span class="action">{t(`action.${action}`)}</span>
    <span class="category">({word('category', candidate.category)})</span>
  </p>
{/if}
{#if record && record.id !== referrals.displayed}<EntryNow {record} before={candidate} />{/if}
