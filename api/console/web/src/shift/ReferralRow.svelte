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
  import { t } from './words'

  let { referral: r }: { referral: Schemas['Referral'] } = $props()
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
</li>

<style>
  li { padding: .5rem .8rem; background: var(--card); border: 1px solid var(--line); border-radius: .6rem; overflow-wrap: anywhere; }
  li { border-inline-start: 6px solid var(--main); }
  .possible { border-inline-start-color: var(--warn); }
  .confirmed { border-inline-start-color: var(--bad); }
  p { margin: .1rem 0; }
</style>
