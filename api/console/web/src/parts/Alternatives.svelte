<script lang="ts">
  import type { Schemas } from '../api'
  import { desk } from '../desk.svelte'
  import { chooseRequest, listQuestions } from '../question'
  import { traveller } from '../traveller.svelte'
  import { t } from '../words.svelte'

  // What the officer can do when the first question gets no answer.
  let { lead }: { lead: Schemas['Lead'] } = $props()
  const questions = $derived(listQuestions(lead, traveller.failedPhotos))
  const callsSecondLine = $derived(chooseRequest(lead, traveller.failedPhotos) === 'photo.failed')
  const others = $derived(callsSecondLine ? questions : questions.slice(1))
</script>

<div class="otherwise">
  {#if others.length && !desk.unfinished}
    <p class="hint">{t('ask.instead')}</p>
    {#each others as question (question)}
      <button type="button" class="quiet" onclick={() => desk.answer(question)}>{t(`ask.${question}.go`)}</button>
    {/each}
  {/if}
  {#if !callsSecondLine}<p class="hint">{t(questions[0] === 'photo' ? 'ask.unable.photo' : 'ask.unable')}</p>{/if}
</div>
