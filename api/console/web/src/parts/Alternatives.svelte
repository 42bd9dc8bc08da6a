<script lang="ts">
  import type { Schemas } from '../api'
  import { desk } from '../desk.svelte'
  import { listQuestions } from '../question'
  import { t } from '../words.svelte'

  // What the officer can do when the first question gets no answer.
  let { lead }: { lead: Schemas['Lead'] } = $props()
  const [first, ...others] = $derived(listQuestions(lead))
</script>

<div class="otherwise">
  {#if others.length && !desk.unfinished}
    <p class="hint">{t('ask.instead')}</p>
    {#each others as question (question)}
      <button type="button" class="quiet" onclick={() => desk.answer(question)}>{t(`ask.${question}.go`)}</button>
    {/each}
  {/if}
  <p class="hint">{t(first === 'photo' ? 'ask.unable.photo' : 'ask.unable')}</p>
</div>
