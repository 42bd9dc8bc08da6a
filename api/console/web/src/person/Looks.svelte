<script lang="ts">
  import { onMount } from 'svelte'
  import { session } from '../account/session.svelte'
  import Fault from '../office/parts/Fault.svelte'
  import { t } from '../office/words'
  import { findDay, spanDays } from '../oversight/log/days'
  import Found from '../oversight/log/Found.svelte'
  import { Trail } from '../oversight/log/trail.svelte'
  import Card from '../ui/Card.svelte'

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
