<script lang="ts">
  import CannotAnswer from '../desk/CannotAnswer.svelte'
  import { desk } from '../desk/desk.svelte'
  import { chooseRequest, listQuestions } from '../desk/question'
  import { traveller } from '../desk/traveller.svelte'
  import type { Schemas } from '../lib/api'
  import { t } from '../lib/words.svelte'

  // What the officer can do when the first question gets no answer. A question that got none before can still be answered.
  let { lead, failedPhotos }: { lead: Schemas['Lead']; failedPhotos: number } = $props()
  const questions = $derived(listQuestions(lead, failedPhotos))
  const first = $derived(questions[0])
  const photoFailed = $derived(chooseRequest(lead, failedPhotos) === 'photo.failed')
  const others = $derived(new Set([...questions.slice(photoFailed ? 0 : 1), ...traveller.interview.unanswerable]))
  const cameBack = $derived((first === 'parents' || first === 'birthplace') && traveller.interview.readAnswer(first))
</script>

{#if !desk.unfinished}
  {#if cameBack}<p class="problem" role="status">{t('ask.no_answer', { button: t('ask.unable') })}</p>{/if}
  {#if first}<CannotAnswer {lead} question={first} />{/if}
  {#if others.size}
    <div class="otherwise">
      <p class="hint">{t(first ? 'ask.instead' : 'ask.later')}</p>
      {#each others as question (question)}
        <button type="button" class="quiet" onclick={() => desk.answer(question)}>{t(`ask.${question}.go`)}</button>
      {/each}
    </div>
  {/if}
{/if}
