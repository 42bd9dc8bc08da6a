<script lang="ts">
  import Evidence from '../lead/Evidence.svelte'
  import type { Schemas } from '../lib/api'
  import Acknowledge from '../referral/Acknowledge.svelte'
  import EntryNow from '../referral/EntryNow.svelte'
  import Instruction from '../referral/Instruction.svelte'
  import OtherLeads from '../referral/OtherLeads.svelte'
  import { referrals } from '../referral/referrals.svelte'
  import { findOverride } from '../referral/standing'
  import StopWarnings from '../referral/StopWarnings.svelte'
  import Who from '../referral/Who.svelte'
  import { to } from '../shell/route.svelte'
  import { describeStay } from './stay'
  import { t } from './words'

  // One traveller, by the record that gives his order.
  let { referral: r }: { referral: Schemas['Referral'] } = $props()
  const request = $derived(referrals.findRequest(r))
  const isNew = $derived(referrals.unseen.includes(r))
</script>

<li class={findOverride(r) ? '' : r.status}>
  <Who record={r} note={describeStay(r)} />
  <StopWarnings record={r} brief={!r.stop?.held} />
  <Evidence persons={r.view?.evidence} part="doubts" />
  <div class="order-box" data-order={findOverride(r)}><Instruction record={r} ticket={false} /></div>
  <OtherLeads record={r} />
  {#if referrals.current || r.stop?.held || r.instruction?.has_dissent || (isNew && !request)}<EntryNow record={r} />{/if}
  <div class="actions">
    {#if request}<a class="button task" href={to('shift', request.id)}>{t('notice.compare')}</a>
    {:else if r.instruction?.measures?.length || r.instruction?.can_print}
      <a class="button" class:task={r.stop?.at_post} href={to('shift', r.id)}>{t('shift.measure')}</a>
    {:else if r.instruction?.takes_escape || r.view?.custody}<a class="button quiet" href={to('shift', r.id)}>{t('shift.measure')}</a>
    {/if}
    <Acknowledge record={r} />
  </div>
</li>

<style>
  li { padding: .5rem .8rem; background: var(--card); border: 1px solid var(--line); border-radius: .6rem; overflow-wrap: anywhere; }
  li { border-inline-start: 6px solid var(--main); }
  .possible { border-inline-start-color: var(--warn); }
  .confirmed { border-inline-start-color: var(--bad); }
  .confirmed :global(.order) { font-weight: 700; }
  .actions { display: flex; flex-wrap: wrap; gap: .4rem; margin-top: .3rem; }
  .task { flex: auto; background: var(--main); color: var(--on-main); }
</style>
