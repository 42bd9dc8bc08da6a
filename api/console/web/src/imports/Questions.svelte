<!-- What the node asks about a file before its lines are checked. -->
<script lang="ts">
  import Form from '../office/parts/Form.svelte'
  import Input from '../office/parts/Input.svelte'
  import { t } from '../office/words'
  import Note from '../ui/Note.svelte'
  import Columns from './Columns.svelte'
  import Edition from './Edition.svelte'
  import { explain } from './findings'
  import Findings from './Findings.svelte'
  import Meanings from './Meanings.svelte'
  import Photos from './Photos.svelte'
  import Settings from './Settings.svelte'
  import { allSheets, type Upload } from './upload.svelte'

  let { upload }: { upload: Upload } = $props()
  const reading = $derived(upload.reading)
  const sheets = $derived(reading?.sheets ?? [])
  /** The node reads nothing more until it knows the sheet, or the persons. */
  const isBlocked = $derived(!reading || ['sheet_ambiguous', 'persons_unchosen'].includes(reading.question?.code ?? ''))
  const asksOrder = $derived(reading?.columns.some(({ date_order_by = '' }) => ['open', 'language', 'option'].includes(date_order_by)))
  const isOrderOpen = $derived(reading?.columns.some((column) => column.date_order_by === 'open'))
  const hasIds = $derived(upload.isPublicList || upload.only || reading?.columns.some(({ field }) => field === 'person_id'))
  const hasEditions = $derived(upload.kind.name === 'entries' && (reading?.columns.length || upload.isPublicList || isBlocked))
</script>

{#snippet refusal()}
  {#if upload.refusal}<Note role="alert">{explain(upload.refusal)}</Note>{/if}
{/snippet}

{#if !reading && upload.refusal}
  {@render refusal()}
{:else}
  <Form sending={upload.sending} go={t(isBlocked ? 'import.continue' : 'import.check')} submit={() => upload.check()}
    label={t('import.title')}>
    {#if reading && hasEditions}<Edition {upload} {reading} />{/if}
    {#if sheets.length > 1 || hasIds || asksOrder}
      <section class="panel">
        {#if upload.isPublicList}<p>{t('import.persons.help')}</p>{/if}
        <div class="answers">
          {#if sheets.length > 1}
            <Input label={t('import.sheet')} at="/sheet"
              options={[['', t('choose')], ...sheets.map((name) => [name, name] as const), [allSheets, t('import.sheet.all')]]}
              bind:value={() => upload.sheet, (name) => ((upload.sheet = name), upload.readSheet())} />
          {/if}
          {#if upload.isPublicList}
            <Input label={t('import.persons')} at="/all" bind:value={upload.persons}
              options={[['only', t('import.persons.only')], ['all', t('import.persons.all')]]} />
          {/if}
          {#if upload.persons === 'only' && hasIds}
            <Input label={t('import.only')} at="/only" bind:value={upload.only} hint={t('import.only.hint')} spellcheck="false" />
          {/if}
          {#if asksOrder}
            <Input label={t('import.order')} at="/date_order"
              bind:value={() => upload.dateOrder, (order) => ((upload.dateOrder = order), upload.read())}
              options={[
                ['', t(isOrderOpen ? 'choose' : 'import.order.auto')],
                ['day_first', t('import.order.day_first')],
                ['month_first', t('import.order.month_first')],
              ]} />
          {/if}
        </div>
      </section>
    {/if}
    {#if reading && !isBlocked}
      <Settings {upload} />
      {#if reading.columns.length}
        <Columns {upload} {reading} />
        {#if upload.kind.name === 'entries'}<Photos {upload} />{/if}
        <Meanings {upload} />
      {:else if upload.missingPhotos.length || upload.photos.size}
        <Photos {upload} />
      {/if}
      {#if reading.skipped.length}
        <details>
          <summary>{t('import.skipped', { n: reading.skipped.length })}</summary>
          <Findings label={t('import.skipped', { n: reading.skipped.length })} findings={reading.skipped} />
        </details>
      {/if}
    {/if}
    {@render refusal()}
  </Form>
{/if}
