<script lang="ts">
  import { explainUnreadable, photoTypes, shrink } from '../camera/photo'
  import { country, regions, t } from '../lib/words.svelte'
  import Icon from '../ui/Icon.svelte'
  import { traveller } from './traveller.svelte'

  // What else a document says: its photo, who issued it, and its holder's nationality and sex.
  let open = $state(Boolean(traveller.camera.portrait || traveller.form.issuer || traveller.form.nationality || traveller.form.sex))
  let unreadable = $state.raw<unknown>()

  async function pickPhoto(e: Event & { currentTarget: HTMLInputElement }) {
    const file = e.currentTarget.files?.[0]
    e.currentTarget.value = ''
    unreadable = undefined
    if (file) await traveller.camera.takePortrait(shrink(file)).catch((e: unknown) => (unreadable = e))
  }
</script>

<details bind:open>
  <summary>{t('papers.title')}</summary>
  {#if traveller.camera.portrait}
    <div class="portrait">
      <img src={traveller.camera.portrait.url} alt={t('papers.photo')} />
      <button type="button" onclick={() => traveller.camera.showPortrait(null)}>{t('photo.remove')}</button>
    </div>
  {:else}
    <label class="button"><input type="file" class="unseen" accept={photoTypes} onchange={pickPhoto} />{t('papers.photo.add')}</label>
    {#if unreadable}<p class="problem" role="alert"><Icon /> {explainUnreadable(unreadable)}</p>{/if}
  {/if}
  {#each ['issuer', 'nationality'] as const as field (field)}
    <div class="field">
      <label for={field}>{t(`papers.${field}`)}</label>
      <input id={field} bind:value={traveller.form[field]} list="countries" maxlength="3" autocomplete="off" autocapitalize="characters"
        spellcheck="false" aria-describedby="{field}-more" />
      <p class="hint" id="{field}-more">{t(`papers.${field}.hint`)}</p>
    </div>
  {/each}
  <datalist id="countries">{#each Object.keys(regions) as code (code)}<option value={code}>{country(code)}</option>{/each}</datalist>
  <div class="field">
    <label for="sex">{t('papers.sex')}</label>
    <select id="sex" bind:value={traveller.form.sex}>
      <option value="">{t('unknown')}</option>
      {#each ['F', 'M', 'X'] as const as sex (sex)}<option value={sex}>{t(`papers.sex.${sex}`)}</option>{/each}
    </select>
  </div>
</details>
