<script lang="ts">
  import { onMount } from 'svelte'
  import { Card, Fault, session, t } from '../office/kit'
  import { findDay, spanDays } from '../audit/log/days'
  import Found from '../audit/log/Found.svelte'
  import { Trail } from '../audit/log/trail.svelte'

  /** Who read, found or changed an entry, by the logs of all nodes. */
  let { id }: { id: string } = $props()
  const days = 90
  const trail = new Trail()

  onMount(() => void trail.search({ entry: id, ...spanDays(findDay(session.nodeNow, days), '') }))
</script>

<Card title={t('looks.title')}>
  <p class="hint">{t('looks.help', { days })}</p>
  <Fault of={trail.sending.problem} />
  {#if trail.found}<Found {trail} found={trail.found} />{:else if trail.sending.busy}<p role="status">{t('read.busy')}</p>{/if}
</Card>
