<script lang="ts">
  import { Input, t } from '../../office/kit'
  import { type Draft, makeObject } from './draft.svelte'
  import Items from './Items.svelte'

  let { draft }: { draft: Draft } = $props()
  const kinds = (['vehicle', 'boat', 'phone'] as const).map((kind) => [kind, t(`object.${kind}`)] as const)
</script>

<Items bind:all={draft.objects} name={(n) => t('edit.object', { n })} more={t('edit.object.add')} make={makeObject}>
  {#snippet item(object, i)}
    <Input label={t('object.kind')} at="/objects/{i}/kind" bind:value={object.kind as string} options={kinds} />
    <Input label={t(`object.value.${object.kind}`)} at="/objects/{i}/value" bind:value={object.value} maxlength={80} spellcheck="false" />
  {/snippet}
</Items>
