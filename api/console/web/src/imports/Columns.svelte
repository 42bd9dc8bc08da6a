<!-- How the node read each column, beside some of its cells. Choosing another field has the file read again. -->
<script lang="ts">
  import { Card, translateField, Note, Row, type Schemas, t, word } from '../office/kit'
  import { findField, listSamples, nameColumn, nameColumns } from './findings'
  import type { Upload } from './upload.svelte'

  let { upload, reading }: { upload: Upload; reading: Schemas['ListReading'] } = $props()
  const unused = $derived(nameColumns(reading, 'unused'))
</script>

<Card title={t('import.columns')}>
  {#if unused.length}<Note>{t('import.unused', { n: unused.length, names: unused.join(', ') })}</Note>{/if}
  <ul class="rows">
    {#each reading.columns as column, i (i)}
      {const chosen = $derived(upload.columns[upload.findKey(column)])}
      {const found = $derived(findField(column))}
      <Row title={nameColumn(column)} note={listSamples(reading, column)}>
        <select aria-label={t('import.column.of', { name: nameColumn(column) })}
          bind:value={() => chosen ?? found, (field) => (upload.assign(column, field), upload.read())}>
          {#if chosen}<option value="">{t('import.order.auto')}</option>
          {:else if !reading.fields.includes(found)}<option value={found}>{translateField(found)}</option>{/if}
          {#each reading.fields as field (field)}<option value={field}>{translateField(field)}</option>{/each}
        </select>
        {#if column.field === 'unused' && chosen && chosen !== 'unused' && !upload.sending.busy}
          <p class="wrong">{t('import.column.unread')}</p>
        {:else if column.date_order}<p class="note">{word('import.read', column.date_order)}</p>{/if}
      </Row>
    {/each}
  </ul>
</Card>

<style>
  ul { max-height: 150vh; padding: 0 .3rem; overflow: auto; }
  select { flex: 0 0 15rem; min-width: 0; margin-block: .2rem; }
  p { width: 100%; margin-top: 0; }
</style>
