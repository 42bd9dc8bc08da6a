<script lang="ts">
  import { isUnacknowledged } from '../acknowledged.svelte'
  import type { Schemas } from '../api'
  import { nameSubject, wordInstruction } from '../instruction'
  import Acknowledge from '../parts/Acknowledge.svelte'
  import EntryNow from '../parts/EntryNow.svelte'
  import Warnings from '../parts/Warnings.svelte'
  import { to } from '../route.svelte'
  import { advice, moment } from '../words.svelte'
  import { t } from './words'

  let { referral: r }: { referral: Schemas['Referral'] } = $props()
  const { heading, text } = $derived(wordInstruction(r))
</script>

<li class={r.status}>
  <p><strong>{heading}</strong> {#if isUnacknowledged(r)}<span class="mark">{t('shift.new')}</span>{/if}</p>
  <p><bdi>{nameSubject(r)}</bdi> <span class="hint">{moment(r.searched_at)}</span></p>
  {#if r.colleague}<p class="hint">{t('notice.colleague')}</p>{/if}
  <p>{r.awaits && !r.receipt ? advice(r.advice) : text}</p>
  <Warnings now={r.entry_now} />
  <EntryNow record={r} />
  {#if r.receipt}<a class="button" href={to('shift', r.id)}>{t('notice.compare')}</a>{:else}<Acknowledge record={r} />{/if}
</li>

<style>
  li { padding: .5rem .8rem; background: var(--card); border: 1px solid var(--line); border-radius: .6rem; overflow-wrap: anywhere; }
  li { border-inline-start: 6px solid var(--main); }
  .possible { border-inline-start-color: var(--warn); }
  .confirmed { border-inline-start-color: var(--bad); }
  p { margin: .1rem 0; }
  .hint { white-space: nowrap; }
</style>
