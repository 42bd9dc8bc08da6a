<script lang="ts">
  import { session } from '../account/session.svelte'
  import { t } from '../lib/words.svelte'
  import { acknowledge, isUnacknowledged } from './acknowledged.svelte'
  import { referrals } from './referrals.svelte'
  import { isRequest, listSameStop, type Standing } from './standing'

  // Puts away the news of a traveller. A request to confirm is not news: it stays until it is answered.
  let { record }: { record: Standing } = $props()
  const others = $derived(listSameStop(record, referrals.items).filter((r) => r.id !== record.id))
  const news = $derived(isRequest(record) ? [] : [record, ...others].filter((r) => !isRequest(r) && isUnacknowledged(r)))
</script>

{#if session.me?.role === 'officer' && news.length}
  <!-- The second tap of a double tap would acknowledge the next notice unread. -->
  <button type="button" class="acknowledge" onclick={(e) => e.detail < 2 && news.forEach(acknowledge)}>{t('notice.seen')}</button>
{/if}
