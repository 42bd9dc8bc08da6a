<script lang="ts">
  import { advice, colon } from '../lib/words.svelte'
  import type { Traveller } from './travellers'
  import { t } from './words'

  // What to ask a traveller at the desk.
  let { traveller }: { traveller: Traveller } = $props()
  const [request, ...alternatives] = $derived((traveller.ask_for ?? []).map((ask) => advice(ask.advice)))
</script>

{#if request}<p>{t('manifest.ask')}{colon()}<strong>{request}</strong></p>{/if}
{#if alternatives.length}<p class="hint">{t('ask.instead')} {alternatives.join(' ')}</p>{/if}
