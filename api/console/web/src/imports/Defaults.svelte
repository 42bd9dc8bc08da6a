<!-- The values for the lines that lack a field: first those that the node asks for, then the optional ones. -->
<script lang="ts">
  import { Card, Input, translateField, t } from '../office/kit'
  import type { Setting } from './kinds'
  import type { Upload } from './upload.svelte'

  let { upload }: { upload: Upload } = $props()
  const settings = $derived(upload.kind.listSettings())
  const asked = $derived(settings.filter(({ key }) => upload.asked.includes(key)))
  const optional = $derived(settings.filter(({ key }) => !upload.asked.includes(key)))
</script>

{#snippet inputs(shown: Setting[], blank: string)}
  <div class="grid">
    {#each shown as { key, options, hint, isDate } (key)}
      <Input label={translateField(key)} at="/set/{key}" bind:value={upload.settings[key]!} {hint} type={isDate ? 'date' : 'text'}
        options={options && [['', blank], ...options]} maxlength={4000} />
    {/each}
  </div>
{/snippet}

<Card title={t('import.settings')}>
  <p class="hint">{t('import.settings.help')}</p>
  {@render inputs(asked, t('choose'))}
  <details>
    <summary>{t('import.settings.more')}</summary>
    {@render inputs(optional, '–')}
  </details>
</Card>
