<script lang="ts">
  import { listActions } from '../../office/choices'
  import Input from '../../office/parts/Input.svelte'
  import { t } from '../../office/words'
  import type { Terms } from './terms'

  let { terms = $bindable() }: { terms: Terms } = $props()
</script>

<fieldset>
  <legend>{t('terms.ask')}</legend>
  {#each listActions() as [action, words] (action)}
    <label class="check"><input type="checkbox" value={action} bind:group={terms.ask_first} /> {words}</label>
  {/each}
</fieldset>
<label class="check"><input type="checkbox" bind:checked={terms.paused} /> {t('terms.paused')}</label>
<p class="hint">{t('terms.effect')}</p>
<Input label={t('terms.bureau')} at="/terms/0/bureau" bind:value={terms.bureau} maxlength={64} inputmode="tel"
  hint={t('terms.bureau.hint')} />
