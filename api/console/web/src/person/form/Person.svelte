<script lang="ts">
  import { Plus } from 'lucide'
  import { descriptionKeys } from '../../lib/description'
  import { Fold, Icon, Input, listDocumentTypes, listSexes, t } from '../../office/kit'
  import { type Draft, joinName } from './draft.svelte'

  let { draft }: { draft: Draft } = $props()
  const kinds = (['primary', 'alias', 'weak'] as const).map((k) => [k, t(`name.${k}`)] as const)
  const states = (['valid', 'lost', 'stolen', 'cancelled', 'forged', 'unknown'] as const).map((k) => [k, t(`document.status.${k}`)] as const)
  const objectKinds = (['boat', 'vehicle', 'phone'] as const).map((k) => [k, t(`object.${k}`)] as const)
  const hasRareNames = $derived(draft.names.some((n, i) => i > 0 || n.kind !== 'primary' || (n.full !== '' && n.full !== joinName(n))))
  const hasRareBirths = $derived(draft.births.some((b, i) => i > 0 || b.to !== ''))
</script>

{#snippet nameColumns(name: Draft['names'][number], i: number)}
  <div class="grid">
    <Input label={t('column.surname')} at="/names/{i}/surname" bind:value={name.surname} maxlength={200} spellcheck="false" />
    <Input label={t('column.given')} at="/names/{i}/given" bind:value={name.given} maxlength={200} spellcheck="false" />
  </div>
{/snippet}
{#snippet birthFields(birth: Draft['births'][number], i: number)}
  <div class="grid">
    <Input label={t('entry.births')} at="/births/{i}/date" bind:value={birth.date} maxlength={100} hint={t('birth.hint')} />
    <Input label={t('birth.place')} at="/births/{i}/place" bind:value={birth.place} maxlength={200} />
  </div>
{/snippet}

{@render nameColumns(draft.names[0]!, 0)}
{@render birthFields(draft.births[0]!, 0)}
<div class="grid">
  <Input label={t('column.father')} at="/parents/father" bind:value={draft.father} maxlength={200} spellcheck="false" />
  <Input label={t('column.mother')} at="/parents/mother" bind:value={draft.mother} maxlength={200} spellcheck="false" />
</div>
<div class="grid">
  <Input label={t('papers.sex')} at="/sex" bind:value={draft.sex} options={[['', t('unknown')], ...listSexes()]} />
  <Input label={t('column.nationalities')} at="/nationalities" bind:value={draft.nationalities} maxlength={400}
    hint={draft.typed.nameCountries('countries', draft.nationalities)} />
</div>
{#each descriptionKeys as key (key)}
  <Input label={t(`column.${key}`)} at="/{key}" rows={2} bind:value={draft.description[key]} />
{/each}

<Fold title={t('nav.documents')} filled={draft.documents.some((paper) => paper.number)}>
  {#each draft.documents as paper, i (i)}
    <fieldset class="item">
      <legend>{t('edit.document', { n: i + 1 })}</legend>
      <div class="grid">
        <Input label={t('document.type')} at="/documents/{i}/type" bind:value={paper.type as string} options={listDocumentTypes()} />
        <Input label={t('column.number')} at="/documents/{i}/number" bind:value={paper.number} maxlength={100} spellcheck="false" />
        <Input label={t('papers.issuer')} at="/documents/{i}/issuer" bind:value={paper.issuer} maxlength={100}
          hint={draft.typed.nameCountries('country', paper.issuer) || t('document.issuer.hint')} />
        <Input label={t('document.expiry')} at="/documents/{i}/expiry" bind:value={paper.expiry} maxlength={100} />
        <Input label={t('column.status')} at="/documents/{i}/status" bind:value={paper.status as string} options={states} />
      </div>
    </fieldset>
  {/each}
  <button type="button" class="quiet" onclick={draft.addDocument}><Icon of={Plus} />{t('edit.document.add')}</button>
</Fold>

<Fold title={t('edit.rare')} filled={hasRareNames || hasRareBirths || draft.objects.length > 0}>
  {#each draft.names as name, i (i)}
    <fieldset class="item">
      <legend>{t('edit.name', { n: i + 1 })}</legend>
      {#if i}{@render nameColumns(name, i)}{/if}
      <Input label={t('column.name')} at="/names/{i}/full" bind:value={name.full} maxlength={200} spellcheck="false"
        placeholder={joinName(name)} />
      <Input label={t('name.kind')} at="/names/{i}/kind" bind:value={name.kind as string} options={kinds} />
    </fieldset>
  {/each}
  <button type="button" class="quiet" onclick={draft.addName}><Icon of={Plus} />{t('edit.name.add')}</button>

  {#each draft.births as birth, i (i)}
    <fieldset class="item">
      <legend>{t('edit.birth', { n: i + 1 })}</legend>
      {#if i}{@render birthFields(birth, i)}{/if}
      <Input label={t('birth.to')} at="/births/{i}/to" bind:value={birth.to} maxlength={100} hint={t('birth.to.hint')} />
    </fieldset>
  {/each}
  <button type="button" class="quiet" onclick={draft.addBirth}><Icon of={Plus} />{t('edit.birth.add')}</button>

  {#each draft.objects as object, i (i)}
    <fieldset class="item">
      <legend>{t('edit.object', { n: i + 1 })}</legend>
      <div class="grid">
        <Input label={t('object.kind')} at="/objects/{i}/kind" bind:value={object.kind as string} options={objectKinds} />
        <Input label={t(`object.value.${object.kind}`)} at="/objects/{i}/value" bind:value={object.value} maxlength={80}
          spellcheck="false" />
      </div>
    </fieldset>
  {/each}
  <button type="button" class="quiet" onclick={draft.addObject}><Icon of={Plus} />{t('edit.object.add')}</button>
</Fold>
