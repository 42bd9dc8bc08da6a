<!-- One tag for each thing that is wrong with the link, the lists or the clock. -->
<script lang="ts">
  import { TriangleAlert, WifiOff } from 'lucide'
  import { session } from '../account/session.svelte'
  import { traveller } from '../desk/traveller.svelte'
  import { advice, age, colon, country, t } from '../lib/words.svelte'
  import Tag from '../ui/Tag.svelte'
  import { isLinkWell, readListAge, wordAges } from './link'

  const stamp = $derived(session.me!.stamp)
  const latePartners = $derived(stamp.partners?.filter((p) => p.late || p.quarantine) ?? [])
  const paused = $derived((traveller.answer?.lead.stamp ?? stamp).paused)
  const warnings = $derived([
    // An outage makes every list late, and is said once.
    latePartners.length && session.reachable && stamp.connected && wordAges(latePartners),
    stamp.incomplete && t('status.incomplete'),
    paused?.length && t('status.paused', { countries: paused.map(country).join(', ') }),
    stamp.provisional && t('status.provisional', { n: stamp.provisional }),
  ].filter(Boolean))
</script>

<div class="tags">
  <p class={{ unseen: isLinkWell() }} role="status" aria-label={t('status.label')}>
    {#if !session.reachable}
      {const unsent = $derived(session.unsent ? colon() + t('status.unsent', { n: session.unsent }) : '')}
      <Tag tone="danger" icon={WifiOff}>{t('status.lost', { age: age(session.now - session.heard) })}{unsent}</Tag>
    {:else if isLinkWell()}
      {t('status.connected')}
    {:else}
      <Tag tone="warn" icon={WifiOff}>{t(stamp.connected ? 'status.age' : 'status.cut', { age: age(readListAge()) })}</Tag>
    {/if}
  </p>
  {#each warnings as warning, i (i)}<p><Tag tone="warn" icon={TriangleAlert}>{warning}</Tag></p>{/each}
  {#if stamp.diverged}<p><Tag tone="danger" icon={TriangleAlert}>{t('status.diverged')}</Tag></p>{/if}
  {#if stamp.clock_doubt}
    {const doubt = $derived(stamp.clock_doubt)}
    <!-- A clock that is behind may hide entries, so its advice is not folded away. -->
    <details class="mark" open={doubt.machine < doubt.trusted}>
      <summary>{t('status.clock', { name: session.me!.node_name ?? '' })}</summary>
      {advice(doubt.advice)} {advice(doubt.remedy)}
    </details>
  {/if}
</div>
