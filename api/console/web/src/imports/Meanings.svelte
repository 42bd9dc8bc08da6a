<!-- The words of the file that the node could not read, such as the country NIG, and what the administrator says they mean. -->
<script lang="ts">
  import Input from '../office/parts/Input.svelte'
  import { t } from '../office/words'
  import { explain, findRow, nameField } from './findings'
  import { listOptions } from './meanings'
  import type { Upload } from './upload.svelte'

  let { upload }: { upload: Upload } = $props()
  const maxLines = 8
  const listLines = (lines: number[]) => lines.slice(0, maxLines).map(findRow).join(', ') + (lines.length > maxLines ? '…' : '')
</script>

{#if upload.meanings.length}
  <section class="panel first" aria-labelledby="import-meanings">
    <h2 id="import-meanings">{t('import.meanings')}</h2>
    <p role="alert">{t('import.meanings.help')}</p>
    {#each upload.meanings as one, i (one)}
      {@const options = listOptions(upload.kind, one)}
      <fieldset class="item">
        {#if one.problem}
          <legend>
            {t('import.meanings.where', { column: nameField(one.problem.field), n: one.lines.length, lines: listLines(one.lines) })}
          </legend>
          <p>{explain(one.problem)}</p>
        {/if}
        <div class="answers">
          {#if !one.problem?.cell}
            <Input label={t('import.meanings.text')} at="/values/{i}/text" bind:value={one.text} maxlength={200} spellcheck="false" />
          {/if}
          <Input label={one.problem?.cell ? t('import.meanings.of', { word: one.text }) : t('import.meanings.means')} at="/values/{i}"
            bind:value={one.meaning} maxlength={200} options={options && [['', t('choose')], ...options]} />
        </div>
      </fieldset>
    {/each}
  </section>
{/if}
<button type="button" class="quiet" onclick={() => upload.meanings.push({ lines: [], text: '', meaning: '' })}>
  + {t('import.meanings.add')}
</button>
