<!-- How the node read each column. Choosing another field has the file read again. -->
<script lang="ts">
  import type { Schemas } from '../lib/api'
  import { word } from '../lib/words.svelte'
  import Input from '../office/parts/Input.svelte'
  import { t } from '../office/words'
  import Note from '../ui/Note.svelte'
  import { nameUnused, nameColumn } from './findings'
  import type { Upload } from './upload.svelte'

  let { upload, reading }: { upload: Upload; reading: Schemas['ListReading'] } = $props()
  const unused = $derived(nameUnused(reading))
  // A sheet may hold several tables, whose columns have the same numbers. Their headers tell them apart.
  const hasSeveralTables = $derived(new Set(reading.columns.map(({ column }) => column)).size < reading.columns.length)

  const findField = ({ field, kept }: Schemas['ListColumn']) => (kept ? 'kept' : field)

  function listFields(column: Schemas['ListColumn']) {
    const fields = reading.fields.includes(findField(column)) ? reading.fields : [...reading.fields, findField(column)]
    return fields.map((field) => [field, word('column', field)] as const)
  }

  const findKey = ({ column, header }: Schemas['ListColumn']) => (hasSeveralTables && header !== `column ${column}` ? header : `${column}`)

  function correctColumn(column: Schemas['ListColumn'], field: string) {
    upload.columns[findKey(column)] = field
    void upload.read()
  }

  function makeHint(column: Schemas['ListColumn']) {
    if (column.field === 'unused' && (upload.columns[findKey(column)] ?? 'unused') !== 'unused' && !upload.sending.busy) {
      return t('import.column.unread')
    }
    return column.date_order && word('import.read', column.date_order)
  }
</script>

<section class="panel" aria-labelledby="import-columns">
  <h2 id="import-columns">{t('import.columns')}</h2>
  {#if unused.length}
    <Note>{t('import.unused', { n: unused.length, names: unused.join(', ') })}</Note>
  {/if}
  <div class="answers">
    {#each reading.columns as column, i (i)}
      <Input label={t('import.column.of', { name: nameColumn(column) })} at="/columns/{i}" options={listFields(column)}
        hint={makeHint(column)}
        bind:value={() => upload.columns[findKey(column)] ?? findField(column), (field) => correctColumn(column, field)} />
    {/each}
  </div>
</section>
