<!-- The second line's correction of what is known of a traveller. -->
<script lang="ts">
  import FromDocument from '../desk/FromDocument.svelte'
  import Act from './Act.svelte'
  import { type Fields, readBirth, readFields } from './correction.svelte'
  import type { Opened } from './record.svelte'
  import { t } from './words'

  let { one }: { one: Opened } = $props()
  const form = $derived(one.correction)

  async function save(typed: Fields) {
    const shown = form // This component may be gone when the answer comes.
    if (typed.birth.trim() && !readBirth(typed.birth)) shown.problem = t('correct.birth')
    else if (await shown.save(one.id, readFields(typed))) shown.typed = null
  }
</script>

{#if form.typed}
  {const typed = $derived(form.typed)}
  <Act title={t('correct.open')} label={t('correct.save')} isBusy={form.busy} problem={form.problem} save={() => save(typed)}
    cancel={() => (form.typed = form.problem = null)}>
    <p class="hint">{t('correct.help')}</p>
    <div class="fields" spellcheck="false">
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
          {#each ['', 'F', 'M', 'X'] as const as sex (sex)}<option value={sex}>{t(sex ? `papers.sex.${sex}` : 'unknown')}</option>{/each}
        </select>
      </label>
      <label>{t('papers.nationality')}<input bind:value={typed.nationality} maxlength="3" /></label>
      {#each typed.documents as paper, i (i)}
        <label>{t('person.number')}<input bind:value={paper.number} maxlength="120" /></label>
        <label>{t('papers.issuer')}<input bind:value={paper.issuer} maxlength="3" /></label>
      {/each}
    </div>
    {#each ['parents', 'birth_place'] as const as field (field)}<FromDocument {field} bind:marked={typed.fromDocument} />{/each}
  </Act>
{/if}

<style>
  .fields { display: grid; grid-template-columns: repeat(auto-fill, minmax(12rem, 1fr)); gap: .6rem; }
  .full { grid-column: 1 / -1; }
</style>
