<script lang="ts">
  import { type Lang, lang, languages, speak, t } from '../lib/words.svelte'
</script>

<fieldset class="choice">
  <legend class="unseen">{t('menu.language')}</legend>
  {#each Object.entries(languages) as [code, name] (code)}
    <button type="button" class="quiet" lang={code} aria-pressed={lang() === code} onclick={() => speak(code as Lang)}>{name}</button>
  {/each}
</fieldset>
