<!-- The settings of this device, and what one does with one's own account. -->
<script lang="ts">
  import { session } from '../account/session.svelte'
  import { chooseSound, wantsSound } from '../lib/sound'
  import { t } from '../lib/words.svelte'
  import Languages from '../ui/Languages.svelte'
  import { theme } from '../ui/theme'
  import { wordAges } from './link'
  import { to, toGuide } from './route.svelte'

  let { close }: { close: () => void } = $props()
  let display = $state(theme())
  const me = $derived(session.me!)
</script>

<div id="menu" class="menu popup">
  <p class="hint">
    {t('status.node', { name: me.node_name || me.stamp.node.slice(0, 8) })}
    {#if me.stamp.partners?.length}<br />{wordAges(me.stamp.partners)}{/if}
  </p>
  <Languages />
  <fieldset class="choice">
    <legend>{t('menu.theme')}</legend>
    {#each ['auto', 'light', 'dark'] as const as one (one)}
      <button type="button" class="quiet" aria-pressed={display === one} onclick={() => (display = theme(one))}>
        {t(`menu.theme.${one}`)}
      </button>
    {/each}
  </fieldset>
  <label class="check">
    <input type="checkbox" checked={wantsSound()} onchange={(e) => chooseSound(e.currentTarget.checked)} /> {t('menu.sound')}
  </label>
  <a class="button" href={toGuide()} onclick={close}>{t('menu.guide')}</a>
  {#if !me.provider}<a class="button" href={to('password')} onclick={close}>{t('menu.password')}</a>{/if}
  {#await import('../passkey/Item.svelte') then mine}<mine.default />{:catch}<!-- the link is down -->{/await}
  <button onclick={() => session.lock('chosen')}>{t('menu.lock')}</button>
  <button onclick={() => session.leave()}>{t('menu.leave')}</button>
</div>
