<!-- The menu of the header. Locking and leaving come with the page, so they work when nothing more can be loaded. -->
<script lang="ts">
  import { session } from '../account/session.svelte'
  import { come } from '../lib/api'
  import { t } from '../lib/words.svelte'
  import { wordAges } from './link'

  let { close }: { close: () => void } = $props()
  const me = $derived(session.me!)
</script>

<div id="menu" class="menu popup">
  <p class="hint">
    {t('status.node', { name: me.node_name || me.stamp.node.slice(0, 8) })}
    {#if me.stamp.partners?.length}<br />{wordAges(me.stamp.partners)}{/if}
  </p>
  {#await come(() => import('./Preferences.svelte')) then part}<part.default {close} />{/await}
  {#await import('../passkey/Item.svelte') then mine}<mine.default />{:catch}<!-- the link is down -->{/await}
  <button onclick={() => session.lock('chosen')}>{t('menu.lock')}</button>
  <button onclick={() => session.leave()}>{t('menu.leave')}</button>
</div>
