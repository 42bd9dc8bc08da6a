<script lang="ts">
  import { traveller } from '../desk/traveller.svelte'
  import { type Example, examples, fetchPortrait } from './examples'
  import { t } from './words'

  let { search }: { search: () => void } = $props()
  let hasFailed = $state(false)

  async function searchFace() {
    const portrait = fetchPortrait()
    try {
      await traveller.camera.take(portrait)
      // Another example may have been chosen meanwhile.
      if (traveller.camera.photo === (await portrait)) search()
    } catch {
      hasFailed = true
    }
  }

  function searchExample({ typed, cannotAnswer = [] }: Example) {
    hasFailed = false
    traveller.clear()
    if (!typed) return void searchFace()
    Object.assign(traveller.form, typed)
    for (const question of cannotAnswer) traveller.interview.decline(question)
    search()
  }
</script>

<section aria-labelledby="examples-title">
  <h2 id="examples-title">{t('example.go')}</h2>
  <p class="hint">{t('examples.help')}</p>
  <div class="examples">
    {#each examples as example (example.id)}
      <button type="button" onclick={() => searchExample(example)}>{t(`examples.${example.id}`)}</button>
    {/each}
  </div>
  {#if hasFailed}<p class="problem" role="alert">{t('examples.failed')}</p>{/if}
</section>

<style>
  .examples { display: grid; grid-template-columns: repeat(3, 1fr); gap: .4rem; margin-bottom: 1rem; }
  button { padding: .2rem .3rem; font-size: .85rem; line-height: 1.2; }
  h2 { margin: 0; }
  .hint { margin: 0 0 .5rem; }
</style>
