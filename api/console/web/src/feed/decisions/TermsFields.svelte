<script lang="ts">
  import { Input, listActions, t } from '../../office/kit'
  import Checks from '../Checks.svelte'
  import type { Terms } from '../policy'

  let { terms = $bindable() }: { terms: Terms } = $props()
  const actions = listActions().map(([action]) => action as Terms['ask_first'][number])
</script>

<Checks legend={t('terms.ask')} all={actions} name={(action) => t(`action.${action}`)} bind:ticked={terms.ask_first} />
<label class="check"><input type="checkbox" bind:checked={terms.paused} /> {t('terms.paused')}</label>
<p class="hint">{t('terms.effect')}</p>
<Input label={t('terms.bureau')} at="/terms/0/bureau" bind:value={terms.bureau} maxlength={64} inputmode="tel"
  hint={t('terms.bureau.hint')} />
