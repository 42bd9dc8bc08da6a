<!-- The settings of this device, and what one does with one's own account. -->
<script lang="ts">
  import { session } from '../account/session.svelte'
  import { chooseSound, wantsSound } from '../lib/sound'
  import { t } from '../lib/words.svelte'
  import Languages from '../ui/Languages.svelte'
  import { theme } from '../ui/theme'
  import { to, toGuide } from './route.svelte'

  let { close }: { close: () => void } = $props()
  let display = $state(theme())
</script>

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
{#if !session.me?.provider}<a class="button" href={to('password')} onclick={close}>{t('menu.password')}</a>{/if}
