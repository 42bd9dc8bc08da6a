<script lang="ts">
  import { session } from '../account/session.svelte'
  import type { Schemas } from '../lib/api'
  import { age, lang } from '../lib/words.svelte'
  import { t } from '../office/words'

  // The cells of an edge post's row that come from its last contact.
  let { post }: { post: Schemas['EdgePost'] } = $props()
  const report = $derived(post.report)
  const formatAge = (at?: string) => (at ? age(session.now - Date.parse(at)) : t('fleet.unreported'))
</script>

{#if post.state === 'joined'}
  <td>{formatAge(post.asked_at)}</td>
  <td>{formatAge(post.list_current_at)}</td>
  {#if report}
    <td>{report.release}</td>
    <td>{(report.disk_free_percent / 100).toLocaleString(lang(), { style: 'percent' })}</td>
    <td>{report.clock_ahead_s > 0 ? '+' : ''}{report.clock_ahead_s}&nbsp;s</td>
    <td>{report.unsent + report.provisional}</td>
  {:else}
    <td colspan="4">{t('fleet.unreported')}</td>
  {/if}
  <td>{post.deciders ?? t('fleet.unreported')}</td>
{:else}
  <td colspan="7">–</td>
{/if}
