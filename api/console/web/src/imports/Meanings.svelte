<!-- The words of the file that the node could not read, such as the country NIG, and what the user says they mean. -->
<script lang="ts">
  import { Plus } from 'lucide'
  import { Card, Icon, Input, Note, t } from '../office/kit'
  import { explain, listLines, nameField } from './findings'
  import { listOptions } from './meanings'
  import type { Upload } from './upload.svelte'

  let { upload }: { upload: Upload } = $props()
  let limit = $state(6)
</script>

{#if upload.meanings.length}
  <Card title={t('import.meanings')}>
    <div {@attach (note) => note.scrollIntoView({ block: 'center' })}><Note role="alert">{t('import.meanings.help')}</Note></div>
    {#each upload.meanings.slice(0, limit) as one, i (one)}
      {const options = $derived(listOptions(upload.kind, one))}
      <fieldset class="item">
        {#if one.problem}
          <legend>{nameField(one.problem.field)} · {t('run.line')} {listLines(one.lines)}</legend>
          <p>{explain(one.problem)}</p>
        {/if}
        <div class="grid">
          {#if !one.problem?.cell}
            <Input label={t('import.meanings.text')} at="/values/{i}/text" bind:value={one.text} maxlength={200} spellcheck="false" />
          {/if}
          <Input label={one.problem?.cell ? t('import.meanings.of', { word: one.text }) : t('import.meanings.means')} at="/values/{i}"
            bind:value={one.meaning} maxlength={200} options={options && [['', t('choose')], ...options]} />
        </div>
      </fieldset>
    {/each}
    {#if upload.meanings.length > limit}<button type="button" onclick={() => (limit = Infinity)}>{t('more')}</button>{/if}
  </Card>
{/if}
<button type="button" class="quiet" onclick={() => upload.meanings.unshift({ lines: [], text: '', meaning: '' })}>
  <Icon of={Plus} />{t('import.meanings.add')}
</button>
