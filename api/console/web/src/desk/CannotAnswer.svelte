<script lang="ts">
  import type { Schemas } from '../lib/api'
  import { t } from '../lib/words.svelte'
  import { desk } from './desk.svelte'
  import { listQuestions, type Question } from './question'
  import { traveller } from './traveller.svelte'

  let { lead, question }: { lead: Schemas['Lead']; question: Question } = $props()
  // Papers would give the date of birth, so one tap answers both requests.
  const hasPapers = $derived(traveller.form.zone || traveller.form.number)
  const lacksPapers = $derived(question === 'birth' && listQuestions(lead).includes('document') && !hasPapers)
  const label = $derived.by(() => {
    if (lacksPapers) return t('ask.unable.papers')
    if (question === 'name' && /^[^\d<]+$/.test(traveller.form.name)) return t('ask.unable.name')
    return t(question === 'photo' || question === 'document' ? `ask.unable.${question}` : 'ask.unable')
  })

  function decline(e: MouseEvent) {
    // The second touch of a double tap would land on the next question's button.
    if (e.detail < 2) void desk.decline(lacksPapers ? [question, 'document'] : [question])
  }
</script>

<button type="button" class="unable" aria-disabled={traveller.busy} onclick={decline}>{label}</button>
