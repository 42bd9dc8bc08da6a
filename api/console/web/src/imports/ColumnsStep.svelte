<!-- The second step: how the file is read, and what it does not say. -->
<script lang="ts">
  import { Form, Input, Note, type Schemas, t } from '../office/kit'
  import Columns from './Columns.svelte'
  import Defaults from './Defaults.svelte'
  import Edition from './Edition.svelte'
  import { explain } from './findings'
  import Meanings from './Meanings.svelte'
  import Photos from './Photos.svelte'
  import { allSheets, type Upload } from './upload.svelte'

  let { upload, reading, forgetFile }: { upload: Upload; reading: Schemas['ListReading']; forgetFile: () => void } = $props()
  const { sheets = [], columns, question } = $derived(reading)
  /** The node reads nothing more until it knows the sheet, or the persons. */
  const isBlocked = $derived(['sheet_ambiguous', 'persons_unchosen'].includes(question?.code ?? ''))
  const isTable = $derived(!isBlocked && columns.length > 0)
  const asksOrder = $derived(columns.some(({ date_order_by = '' }) => ['open', 'language', 'option'].includes(date_order_by)))
  const usualOrder = $derived(t(columns.some((column) => column.date_order_by === 'open') ? 'choose' : 'import.order.auto'))
  const hasIds = $derived(upload.isPublicList || upload.only || columns.some(({ field }) => field === 'person_id'))
  const isEntries = $derived(upload.kind.name === 'entries')
</script>

<Form sending={upload.sending} go={t(isBlocked ? 'continue' : 'import.check')} submit={() => upload.check()} stick>
  {#snippet buttons()}<button type="button" class="quiet" onclick={forgetFile}>{t('import.other')}</button>{/snippet}
  {#if upload.refusal}<Note role="alert">{explain(upload.refusal)}</Note>{/if}
  <div class={{ halves: isTable }}>
    {#if isTable}<div><Columns {upload} {reading} /><Meanings {upload} /></div>{/if}
    <div>
      {#if sheets.length > 1 || hasIds || asksOrder}
        <div class="panel">
          {#if sheets.length > 1}
            <Input label={t('import.sheet')} at="/sheet" bind:value={() => upload.sheet, (name) => upload.readSheet(name)}
              options={[['', t('choose')], ...sheets.map((name) => [name, name] as const), [allSheets, t('import.sheet.all')]]} />
          {/if}
          {#if upload.isPublicList}
            <Input label={t('import.persons')} at="/all" bind:value={upload.persons} hint={t('import.persons.help')}
              options={[['only', t('import.persons.only')], ['all', t('import.persons.all')]]} />
          {/if}
          {#if upload.persons === 'only' && hasIds}
            <Input label={t('import.only')} at="/only" bind:value={upload.only} hint={t('import.only.hint')} spellcheck="false" />
          {/if}
          {#if asksOrder}
            <Input label={t('import.order')} at="/date_order"
              bind:value={() => upload.dateOrder, (order) => ((upload.dateOrder = order), upload.read())}
              options={[['', usualOrder], ['day_first', t('import.order.day_first')], ['month_first', t('import.order.month_first')]]} />
          {/if}
        </div>
      {/if}
      {#if isEntries && (reading.source !== '#' || sheets.length > 1)}<Edition {upload} {reading} />{/if}
      {#if !isBlocked}<Defaults {upload} />{/if}
      {#if isEntries && isTable || upload.missingPhotos.length || upload.photos.size}<Photos {upload} />{/if}
    </div>
  </div>
</Form>
