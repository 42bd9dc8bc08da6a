<!-- Who the person is. A stored name is one field, which holds the text that is shown and searched. -->
<script lang="ts">
  import { descriptionKeys } from '../../lib/description'
  import { Input, listSexes, t } from '../../office/kit'
  import { type Draft, makeAlias, makeBirth } from './draft.svelte'
  import Items from './Items.svelte'

  let { draft }: { draft: Draft } = $props()
  const kinds = (['alias', 'weak', 'primary'] as const).map((kind) => [kind, t(`name.${kind}`)] as const)
  const first = $derived(draft.names[0]!)
</script>

{#snippet nameFields(name: Draft['names'][number], i: number)}
  <Input label={t(i ? 'column.alias' : 'column.name')} at="/names/{i}/full" bind:value={name.full} maxlength={200} spellcheck="false" />
  {#if i || name.kind !== 'primary'}
    <Input label={t('name.kind')} at="/names/{i}/kind" bind:value={name.kind as string} options={kinds} />
  {/if}
{/snippet}
{#snippet birthFields(birth: Draft['births'][number], i: number)}
  <Input label={t('person.birth')} at="/births/{i}/date" bind:value={birth.date} maxlength={100} hint={t('birth.hint')} />
  <Input label={t('birth.place')} at="/births/{i}/place" bind:value={birth.place} maxlength={200} />
{/snippet}

<div class="grid">
  {#if first.isInParts}
    <Input label={t('column.surname')} at="/names/0/surname" bind:value={first.surname} maxlength={200} spellcheck="false" />
    <Input label={t('column.given')} at="/names/0/given" bind:value={first.given} maxlength={200} spellcheck="false" />
  {:else}{@render nameFields(first, 0)}{/if}
</div>
<Items bind:all={draft.names} from={1} name={(n) => t('edit.name', { n })} more={t('edit.name.add')} make={makeAlias} item={nameFields} />
<div class="grid">{@render birthFields(draft.births[0]!, 0)}</div>
<Items bind:all={draft.births} from={1} name={(n) => t('edit.birth', { n })} more={t('edit.birth.add')} make={makeBirth}
  item={birthFields} />
<div class="grid">
  <Input label={t('column.father')} at="/parents/father" bind:value={draft.father} maxlength={200} spellcheck="false" />
  <Input label={t('column.mother')} at="/parents/mother" bind:value={draft.mother} maxlength={200} spellcheck="false" />
  <Input label={t('papers.sex')} at="/sex" bind:value={draft.sex} options={[['', t('unknown')], ...listSexes()]} />
  <Input label={t('column.nationalities')} at="/nationalities" bind:value={draft.nationalities} maxlength={400} />
</div>
{#each descriptionKeys as key (key)}
  <Input label={t(`column.${key}`)} at="/{key}" rows={2} bind:value={draft.description[key]} />
{/each}
