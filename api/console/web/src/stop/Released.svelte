<script lang="ts">
  import { session } from '../account/session.svelte'
  import type { Schemas } from '../lib/api'
  import Problem from '../ui/Problem.svelte'
  import { recordMeasure } from './measure'
  import { t } from './words'

  // Notes with one tap that an order to release was carried out.
  let { record }: { record: Schemas['Adjudication'] } = $props()
  const isOffered = $derived(record.instruction?.order === 'release' && record.instruction.measures?.includes('released'))
  let sending = $state(false)
  let problem = $state.raw<unknown>(null)

  async function save(e: MouseEvent) {
    // The second tap of a double tap would land on the next traveller's card.
    if (sending || e.detail > 1) return
    sending = true
    problem = null
    try {
      await recordMeasure(record.id, { measure: 'released' })
    } catch (e) {
      problem = e
    }
    sending = false
  }
</script>

{#if isOffered && session.may('verdicts.decide')}
  <button type="button" aria-disabled={sending} onclick={save}>{t(sending ? 'verdict.sending' : 'release.done')}</button>
  <Problem of={problem} />
{/if}
