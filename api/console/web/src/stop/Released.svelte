<script lang="ts">
  import { DoorOpen } from 'lucide'
  import { Icon, Problem, type Schemas, session } from '../shell/kit'
  import { recordMeasure } from './measure'
  import { t } from './words'

  // Notes with one tap that an order to release was carried out.
  let { record }: { record: Schemas['Adjudication'] } = $props()
  const isOffered = $derived(record.instruction?.order === 'release' && record.instruction.measures?.includes('released'))
  let sending = $state(false)
  let problem = $state.raw<unknown>(null)

  async function save(e: MouseEvent) {
    // The second tap of a double tap would land on the next traveller's row.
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
  <button type="button" aria-disabled={sending} onclick={save}>
    <Icon of={DoorOpen} />{t(sending ? 'verdict.sending' : 'release.done')}
  </button>
  <Problem of={problem} />
{/if}

<style>
  button { width: 100%; min-height: 44px; margin-block: .2rem .4rem; font-size: var(--text-small); }
</style>
