<script lang="ts">
  import { isUnacknowledged } from '../acknowledged.svelte'
  import type { Schemas } from '../api'
  import Acknowledge from '../parts/Acknowledge.svelte'
  import EntryNow from '../parts/EntryNow.svelte'
  import Instruction from '../parts/Instruction.svelte'
  import Warnings from '../parts/Warnings.svelte'
  import { to } from '../route.svelte'
  import { findOverride } from '../standing'
  import { moment } from '../words.svelte'
  import Measures from './Measures.svelte'
  import { t } from './words'

  // opened is the id of the row that shows its measures. It is only one, so that two handover pages are never printed together.
  let { referral: r, opened = $bindable() }: { referral: Schemas['Referral']; opened: string } = $props()
  const isOpen = $derived(opened === r.id)
</script>

<li class={findOverride(r) ? '' : r.status}>
  <p class="hint">
    {moment(r.searched_at)}{r.colleague ? ` · ${t('notice.colleague')}` : ''}
    {#if isUnacknowledged(r)}<span class="mark">{t('shift.new')}</span>{/if}
  </p>
  <div class="order-box" data-order={findOverride(r)}><Instruction record={r} /></div>
  <Warnings record={r} />
  <EntryNow record={r} />
  {#if r.receipt}<a class="button" href={to('shift', r.id)}>{t('notice.compare')}</a>{:else}<Acknowledge record={r} />{/if}
  {#if r.instruction?.measures?.length || r.instruction?.can_print}
    <button type="button" aria-expanded={isOpen} onclick={() => (opened = isOpen ? '' : r.id)}>{t('shift.measure')}</button>
    {#if isOpen}<Measures referral={r} />{/if}
  {/if}
</li>

<style>
  li { padding: .5rem .8rem; background: var(--card); border: 1px solid var(--line); border-radius: .6rem; overflow-wrap: anywhere; }
  li { border-inline-start: 6px solid var(--main); }
  .possible { border-inline-start-color: var(--warn); }
  .confirmed { border-inline-start-color: var(--bad); }
  p { margin: .1rem 0; }
</style>
