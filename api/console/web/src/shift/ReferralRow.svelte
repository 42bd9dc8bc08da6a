<script lang="ts">
  import Evidence from '../lead/Evidence.svelte'
  import Acknowledge from '../referral/Acknowledge.svelte'
  import EntryNow from '../referral/EntryNow.svelte'
  import Instruction from '../referral/Instruction.svelte'
  import OtherLeads from '../referral/OtherLeads.svelte'
  import { referrals } from '../referral/referrals.svelte'
  import { findOverride } from '../referral/standing'
  import StopWarnings from '../referral/StopWarnings.svelte'
  import Who from '../referral/Who.svelte'
  import { type Schemas, to } from '../shell/kit'
  import { describeStay } from './stay'
  import { t } from './words'

  // One traveller, by the record that gives his order.
  let { referral: r }: { referral: Schemas['Referral'] } = $props()
  const request = $derived(referrals.findRequest(r))
  const isNew = $derived(referrals.unseen.includes(r))
</script>

<li class="card">
  <Who record={r} note={describeStay(r)} />
  <StopWarnings record={r} brief={!r.stop?.held} />
  <Evidence persons={r.view?.evidence} part="doubts" />
  <div class="order-box" data-order={findOverride(r) ?? (r.stop?.held ? 'act' : undefined)}>
    <Instruction record={r} ticket={false} />
  </div>
  <OtherLeads record={r} />
  {#if referrals.current || r.stop?.held || r.instruction?.has_dissent || (isNew && !request)}<EntryNow record={r} />{/if}
  <div class="actions">
    {#if request}<a class="button main" href={to('shift', request.id)}>{t('notice.compare')}</a>
    {:else if r.receipt}<a class="button quiet" href={to('shift', r.id)}>{t('verdict.again')}</a>
    {:else if r.instruction?.measures?.length || r.instruction?.can_print}
      <a class={['button', { main: r.stop?.at_post }]} href={to('shift', r.id)}>{t('shift.measure')}</a>
    {:else if r.instruction?.takes_escape || r.view?.custody}<a class="button quiet" href={to('shift', r.id)}>{t('shift.measure')}</a>
    {/if}
    <Acknowledge record={r} />
  </div>
</li>

<style>
  .actions { display: flex; flex-wrap: wrap; gap: var(--gap); margin-top: .3rem; }
  .main { flex: auto; }
</style>
