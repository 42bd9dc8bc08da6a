<script lang="ts">
  import type { Schemas } from '../api'
  import { t } from '../words.svelte'

  // What the second line answered. It takes the place of the outcome, and says what to do now.
  let { answer, lead }: { answer: Schemas['Referral']; lead: Schemas['Lead'] } = $props()
  const kind = $derived(answer.status === 'possible' ? 'awaits' : answer.status)
  const signs = { awaits: '2', confirmed: '=', not_same_person: '≠', inconclusive: '?' }
  const candidate = $derived(lead.candidates.find((c) => c.entry_id === answer.entry_id))
  const action = $derived(candidate?.action ?? 'seize_document')
  // Among several candidates, the officer must know which one somebody has confirmed.
  const name = $derived(lead.candidates.length > 1 && (kind === 'confirmed' || kind === 'awaits') && candidate?.names[0]?.full)
  const heading = $derived.by(() => {
    if (kind === 'awaits') return t('decision.awaits')
    return answer.document && kind !== 'inconclusive' ? t(`verdict.document.${kind}`) : t(`verdict.${kind}`)
  })
</script>

<div class="outcome decision {kind}" role="alert">
  <span class="sign" aria-hidden="true">{signs[kind]}</span>
  <div>
    <span class="from">{t('decision.from')}</span>
    <h1 id="lead-title" tabindex="-1">{heading}</h1>
    {#if name}<p><bdi>{name}</bdi></p>{/if}
    <p id="instruction">{kind === 'confirmed' ? t(`action.${action}`) : t(`decision.do.${kind}`)}</p>
  </div>
</div>
