<!-- Tells the owner that his object was here, with whatever the officer chooses to note. -->
<script lang="ts">
  import { Check } from 'lucide'
  import { answer, api, Line, Problem } from '../shell/kit'
  import { t } from './words'

  let { receipt }: { receipt: string } = $props()
  const typed = $state({ name: '', number: '', note: '' })
  let sending = $state.raw<Promise<unknown>>()

  function send(e: SubmitEvent) {
    e.preventDefault()
    const [name, number] = [typed.name.trim(), typed.number.trim()]
    const traveller = { names: name ? [name] : undefined, documents: number ? [{ number }] : undefined }
    sending = answer(api.POST('/v1/sightings', { body: { receipt, note: typed.note.trim(), traveller } }))
  }
</script>

{#snippet form()}
  <form onsubmit={send} autocomplete="off" aria-label={t('sighting.go')}>
    <label>{t('sighting.name')}<input bind:value={typed.name} maxlength="200" dir="auto" spellcheck="false" /></label>
    <label>{t('sighting.number')}<input bind:value={typed.number} maxlength="40" spellcheck="false" /></label>
    <label>{t('sighting.note')}<input bind:value={typed.note} maxlength="300" dir="auto" /></label>
    <p class="hint">{t('sighting.hint')}</p>
    <button>{t('sighting.go')}</button>
  </form>
{/snippet}

{#if sending}
  {#await sending}
    <p>{t('verdict.sending')}</p>
  {:then}
    <div role="status"><Line tone="good" icon={Check}>{t('sighting.done')}</Line></div>
  {:catch problem}
    <Problem of={problem} />
    {@render form()}
  {/await}
{:else}{@render form()}{/if}

<style>
  form, label { display: grid; gap: .2rem; }
  form { gap: var(--gap); margin-block: var(--pad); }
  p { margin: 0; }
</style>
