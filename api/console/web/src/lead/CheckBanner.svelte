<!-- The one banner of a check: the node's order if there is one, and else the outcome of the search. -->
<script lang="ts">
  import { session } from '../account/session.svelte'
  import { t } from '../lib/words.svelte'
  import Decision from '../referral/Decision.svelte'
  import { addRootClass } from '../ui/rootclass'
  import type { Check } from './check.svelte'
  import Dangers from './Dangers.svelte'
  import { isConcealed } from './outcome'
  import Outcome from './Outcome.svelte'

  let { check }: { check: Check } = $props()
  const order = $derived(check.order)
  const mayBeCleared = $derived(order?.status === 'not_same_person' && !order.document && !order.stop?.at_post)
  $effect(() => (check.undecided.length ? addRootClass('asks-verdict') : undefined))
</script>

{#snippet dangers()}<Dangers candidates={check.lead.candidates.filter((c) => !isConcealed(c))} forms={check.verdicts} />{/snippet}

{#if order}<Decision answer={order} lead={check.lead} children={dangers} />{:else}<Outcome {check} children={dangers} />{/if}
{#if mayBeCleared && !session.may('verdicts.decide')}<p class="compared">{t('lead.clearance')}</p>{/if}
