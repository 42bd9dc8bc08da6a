<script lang="ts">
  import type { Schemas } from '../api'
  import { wordInstruction } from '../instruction'
  import { referrals } from '../referrals.svelte'
  import { playOutcome } from '../sound'
  import { readStage, type Standing } from '../standing'
  import { t } from '../words.svelte'
  import Acknowledge from './Acknowledge.svelte'
  import EntryNow from './EntryNow.svelte'

  // What came of a referral. It takes the place of the outcome, and says what to do now.
  let { answer, lead }: { answer: Standing; lead?: Schemas['Lead'] } = $props()
  const kind = $derived(answer.status === 'possible' ? 'awaits' : readStage(answer))
  const signs = { release: '!', awaits: '2', confirmed: '=', not_same_person: '≠', inconclusive: '?', possible: '→' }
  const candidate = $derived(lead?.candidates.find((c) => c.entry_id === answer.entry_id))
  // Among several candidates, the officer must know which one somebody has confirmed.
  const name = $derived(lead && lead.candidates.length > 1 && (kind === 'confirmed' || kind === 'awaits') && candidate?.names[0]?.full)
  const { heading, text } = $derived(wordInstruction(answer, kind))
  const news = $derived([kind, text, answer.entry_now?.warnings].join())

  $effect(() => {
    void news
    scrollTo({ top: 0 })
    playOutcome(kind === 'confirmed' ? 'refer' : 'need_more')
  })
  $effect(() => {
    referrals.displayed = answer.id
    return () => (referrals.displayed = '')
  })
</script>

<div class="outcome decision {kind}" role="alert">
  <span class="sign" aria-hidden="true">{signs[kind]}</span>
  <div>
    <span class="from">{t(kind === 'release' ? 'now.ended' : 'decision.from')}</span>
    <h1 id="lead-title" tabindex="-1">{heading}</h1>
    {#if name}<p><bdi>{name}</bdi></p>{/if}
    <p id="instruction">{text}</p>
    <EntryNow record={answer} before={candidate} />
    {#if kind !== 'awaits'}<Acknowledge record={answer} />{/if}
  </div>
</div>
