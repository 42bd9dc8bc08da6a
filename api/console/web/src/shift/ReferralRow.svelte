<script lang="ts">
  import type { Schemas } from '../api'
  import { referrals } from '../referrals.svelte'
  import { nameVerdict } from '../verdict.svelte'
  import { advice, moment } from '../words.svelte'
  import { t } from './words'

  let { referral: r }: { referral: Schemas['Referral'] } = $props()
  const isNew = $derived(referrals.unseen.includes(r.id))
  const subject = $derived(r.document ? `${t('finding.title')} ${r.document.number ?? ''}` : (r.entry_name ?? t('shift.unnamed')))
</script>

<li class={r.status}>
  <p>
    <strong>{nameVerdict(r.status, !!r.document)}{r.measure ? ` · ${t(`measure.${r.measure}`)}` : ''}</strong>
    {#if isNew}<span class="mark">{t('shift.new')}</span>{/if}
  </p>
  <p><bdi>{subject}</bdi> <span class="hint">{moment(r.searched_at)}</span></p>
  {#if r.awaits || (isNew && !r.measure)}<p>{advice(r.advice)}</p>{/if}
</li>

<style>
  li { padding: .5rem .8rem; background: var(--card); border: 1px solid var(--line); border-radius: .6rem; overflow-wrap: anywhere; }
  li { border-inline-start: 6px solid var(--main); }
  .possible { border-inline-start-color: var(--warn); }
  .confirmed { border-inline-start-color: var(--bad); }
  p { margin: .1rem 0; }
  .hint { white-space: nowrap; }
</style>
