<script lang="ts">
  import { advice, colon, Line, word } from '../shell/kit'
  import type { Passenger } from './passenger.svelte'
  import { t } from './words'

  // What to ask a passenger at the desk, what could not be read of the row, and what the node noticed about the document.
  let { passenger }: { passenger: Passenger } = $props()
  const { ask_for: questions = [], cues = [] } = $derived(passenger.check.lead)
  const [request, ...alternatives] = $derived(passenger.isOpen ? questions.map((ask) => advice(ask.advice)) : [])
  const warnings = $derived(passenger.atDesk ? [] : passenger.row.warnings)
  const remarks = $derived([...warnings.map((warning) => advice(warning.advice)), ...cues.map((cue) => word('cue', cue.code, cue.reason))])
</script>

{#if request}<p>{t('manifest.ask')}{colon()}<strong>{request}</strong></p>{/if}
{#if alternatives.length}<p class="hint">{t('ask.instead')} {alternatives.join(' ')}</p>{/if}
{#each remarks as remark, i (i)}<Line tone="warn">{remark}</Line>{/each}
