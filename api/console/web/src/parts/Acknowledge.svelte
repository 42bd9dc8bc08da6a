<script lang="ts">
  import { acknowledge, isUnacknowledged } from '../acknowledged.svelte'
  import { session } from '../session.svelte'
  import type { Standing } from '../standing'
  import { t } from '../words.svelte'

  let { record }: { record: Standing } = $props()
</script>

{#if session.me?.role === 'officer' && isUnacknowledged(record)}
  <!-- The second tap of a double tap would acknowledge the next notice unread. -->
  <button type="button" class="acknowledge" onclick={(e) => e.detail < 2 && acknowledge(record)}>{t('notice.seen')}</button>
{/if}
