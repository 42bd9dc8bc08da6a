<script lang="ts">
  import { listDocumentTypes, listSexes } from '../choices'
  import Input from '../parts/Input.svelte'
  import { t } from '../words'
  import { type Draft, joinName } from './draft.svelte'

  let { draft }: { draft: Draft } = $props()
  const kinds = (['primary', 'alias', 'weak'] as const).map((k) => [k, t(`name.${k}`)] as const)
  const states = (['valid', 'lost', 'stolen', 'cancelled', 'forged', 'unknown'] as const).map((k) => [k, t(`document.status.${k}`)] as const)
  const objectKinds = (['boat', 'vehicle', 'phone'] as const).map((k) => [k, t(`object.${k}`)] as const)
</script>

{#each draft.names as name, i (i)}
  <fieldset class="item">
    <legend>{t('edit.name', { n: i + 1 })}</legend>
    <div class="grid">
      <Input label={t('name.surname')} at="/names/{i}/surname" bind:value={name.surname} maxlength={200} spellcheck="false" />
      <Input label={t('name.given')} at="/names/{i}/given" bind:value={name.given} maxlength={200} spellcheck="false" />
      <Input label={t('name.kind')} at="/names/{i}/kind" bind:value={name.kind as string} options={kinds} />
    </div>
    <Input label={t('name.full')} at="/names/{i}/full" bind:value={name.full} maxlength={200} spellcheck="false"
      placeholder={joinName(name)} hint={t('name.full.hint')} />
  </fieldset>
{/each}
<button type="button" class="quiet" onclick={draft.addName}>+ {t('edit.name.add')}</button>

{#each draft.births as birth, i (i)}
  <fieldset class="item">
    <legend>{t('edit.birth', { n: i + 1 })}</legend>
    <div class="grid">
      <Input label={t('birth.date')} at="/births/{i}/date" bind:value={birth.date} maxlength={100} hint={t('birth.hint')} />
      <Input label={t('birth.to')} at="/births/{i}/to" bind:value={birth.to} maxlength={100} hint={t('birth.to.hint')} />
      <Input label={t('birth.place')} at="/births/{i}/place" bind:value={birth.place} maxlength={200} />
    </div>
  </fieldset>
{/each}
<button type="button" class="quiet" onclick={draft.addBirth}>+ {t('edit.birth.add')}</button>

<div class="grid">
  <Input label={t('entry.father')} at="/parents/father" bind:value={draft.father} maxlength={200} spellcheck="false"
    hint={t('edit.parents.hint')} />
  <Input label={t('entry.mother')} at="/parents/mother" bind:value={draft.mother} maxlength={200} spellcheck="false" />
</div>

<div class="grid">
  <Input label={t('entry.sex')} at="/sex" bind:value={draft.sex} options={[['', t('unknown')], ...listSexes()]} />
  <Input label={t('entry.nationalities')} at="/nationalities" bind:value={draft.nationalities} maxlength={400}
    hint={draft.typed.nameCountries('countries', draft.nationalities) || t('entry.nationalities.hint')} />
</div>

<details open={draft.documents[0]?.number !== ''}>
  <summary>{t('entry.documents')}</summary>
  {#each draft.documents as paper, i (i)}
    <fieldset class="item">
      <legend>{t('edit.document', { n: i + 1 })}</legend>
      <div class="grid">
        <Input label={t('document.type')} at="/documents/{i}/type" bind:value={paper.type as string} options={listDocumentTypes()} />
        <Input label={t('document.number')} at="/documents/{i}/number" bind:value={paper.number} maxlength={100} spellcheck="false" />
        <Input label={t('document.issuer')} at="/documents/{i}/issuer" bind:value={paper.issuer} maxlength={100}
          hint={draft.typed.nameCountries('country', paper.issuer) || t('document.issuer.hint')} />
        <Input label={t('document.expiry')} at="/documents/{i}/expiry" bind:value={paper.expiry} maxlength={100} />
        <Input label={t('document.state')} at="/documents/{i}/status" bind:value={paper.status as string} options={states} />
      </div>
    </fieldset>
  {/each}
  <button type="button" class="quiet" onclick={draft.addDocument}>+ {t('edit.document.add')}</button>
</details>

{#each draft.objects as object, i (i)}
  <fieldset class="item">
    <legend>{t('edit.object', { n: i + 1 })}</legend>
    <div class="grid">
      <Input label={t('object.kind')} at="/objects/{i}/kind" bind:value={object.kind as string} options={objectKinds} />
      <Input label={t(`object.value.${object.kind}`)} at="/objects/{i}/value" bind:value={object.value} maxlength={80} spellcheck="false" />
    </div>
  </fieldset>
{/each}
<button type="button" class="quiet" onclick={draft.addObject}>+ {t('edit.object.add')}</button>
