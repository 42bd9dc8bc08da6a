<script lang="ts">
  import FromDocument from '../desk/FromDocument.svelte'
  import type { Schemas } from '../lib/api'
  import Problem from '../ui/Problem.svelte'
  import { readBirth, readFields } from './correction.svelte'
  import type { Opened } from './record.svelte'
  import { t } from './words'

  let { one, traveller }: { one: Opened; traveller?: Schemas['Traveller'] } = $props()
  const form = $derived(one.correction)

  async function save(e: SubmitEvent) {
    e.preventDefault()
    const { typed } = form
    if (!typed) return
    if (typed.birth.trim() && !readBirth(typed.birth)) form.problem = t('correct.birth')
    else if (await form.save(one.id, readFields(typed))) form.typed = null
  }
</script>

{#if form.typed}
  {@const typed = form.typed}
  <form aria-label={t('correct.open')} autocomplete="off" spellcheck="false" onsubmit={save}>
    <h3>{t('correct.open')}</h3>
    <p class="hint">{t('correct.help')}</p>
    <div class="fields">
      {#each typed.names.keys() as i (i)}
        <label class="full">{t('person.name')}<input bind:value={typed.names[i]} maxlength="200" dir="auto" /></label>
      {/each}
      <label>{t('person.birth')}<input bind:value={typed.birth} maxlength="10" placeholder={t('date.pattern')} /></label>
      {#each ['place', 'father', 'mother'] as const as field (field)}
        <label>{t(`person.${field}`)}<input bind:value={typed[field]} maxlength="200" dir="auto" /></label>
      {/each}
      <label>
        {t('papers.sex')}
        <select bind:value={typed.sex}>
          {#each ['', 'F', 'M', 'X'] as const as sex (sex)}<option value={sex}>{t(`papers.sex.${sex || 'unknown'}`)}</option>{/each}
        </select>
      </label>
      <label>{t('papers.nationality')}<input bind:value={typed.nationality} maxlength="3" /></label>
      {#each typed.documents as paper, i (i)}
        <label>{t('person.number')}<input bind:value={paper.number} maxlength="120" /></label>
        <label>{t('papers.issuer')}<input bind:value={paper.issuer} maxlength="3" /></label>
      {/each}
    </div>
    {#each ['parents', 'birth_place'] as const as field (field)}<FromDocument {field} bind:marked={typed.fromDocument} />{/each}
    <Problem of={form.problem} />
    <div class="row">
      <button type="button" onclick={() => (form.typed = null)}>{t('clear.cancel')}</button>
      <button class="main" aria-disabled={form.busy}>{t('correct.save')}</button>
    </div>
  </form>
{:else}
  <Problem of={form.problem} />
  <button type="button" onclick={() => form.open(traveller)}>{t('correct.open')}</button>
{/if}

<style>
  .fields { display: grid; grid-template-columns: repeat(auto-fill, minmax(12rem, 1fr)); gap: .6rem; margin: .6rem 0; }
  .full { grid-column: 1 / -1; }
  input, select { font-weight: 400; }
</style>
