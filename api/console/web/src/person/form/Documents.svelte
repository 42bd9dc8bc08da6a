<script lang="ts">
  import { Input, listDocumentTypes, t } from '../../office/kit'
  import { type Draft, makeDocument } from './draft.svelte'
  import Items from './Items.svelte'

  let { draft }: { draft: Draft } = $props()
  const codes = ['valid', 'lost', 'stolen', 'cancelled', 'forged', 'unknown'] as const
  const states = [['', '–'] as const, ...codes.map((code) => [code, t(`document.status.${code}`)] as const)]
</script>

<Items bind:all={draft.documents} name={(n) => t('edit.document', { n })} more={t('edit.document.add')} make={makeDocument}>
  {#snippet item(paper, i)}
    <Input label={t('document.type')} at="/documents/{i}/type" bind:value={paper.type as string} options={listDocumentTypes()} />
    <Input label={t('column.number')} at="/documents/{i}/number" bind:value={paper.number} maxlength={100} spellcheck="false" />
    <Input label={t('papers.issuer')} at="/documents/{i}/issuer" bind:value={paper.issuer} maxlength={100}
      hint={t('document.issuer.hint')} />
    <Input label={t('document.expiry')} at="/documents/{i}/expiry" bind:value={paper.expiry} maxlength={100} />
    <Input label={t('column.status')} at="/documents/{i}/status" bind:value={paper.status} options={states} />
  {/snippet}
</Items>
