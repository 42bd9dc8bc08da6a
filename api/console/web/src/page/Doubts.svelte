<script lang="ts">
  import { traveller } from '../desk/traveller.svelte'
  import { Icon, type Schemas } from '../shell/kit'
  import { type DocumentReading, settleDoubt } from './read'
  import { t } from './words'

  // Lists the characters that the picture left open, each among its neighbours, for the officer to settle.
  let { reading }: { reading: DocumentReading } = $props()
  const context = 5
  const lines = $derived(reading.zone.split('\n'))
  const kindOf = (character: string) => (character === '<' ? 'filler' : /\d/.test(character) ? 'digit' : 'letter')

  function settle(doubt: Schemas['MrzDoubt'], character: string) {
    traveller.changed()
    traveller.form.reading = settleDoubt(reading, doubt, character)
    traveller.form.zone = traveller.form.reading.zone
  }
</script>

<div class="problem doubts" role="alert">
  <strong><Icon /> {t('page.doubts')}</strong>
  {#each reading.doubts as doubt (doubt)}
    {const line = $derived(lines[doubt.line] ?? '')}
    {const before = $derived(line.slice(Math.max(doubt.position - context, 0), doubt.position))}
    {const after = $derived(line.slice(doubt.position + 1, doubt.position + 1 + context))}
    <fieldset>
      <legend>
        {t('page.place', { line: doubt.line + 1, place: doubt.position + 1 })}
        <code>{before}<mark>{doubt.read}</mark>{after}</code>
      </legend>
      <div class="row">
        {#each [doubt.read, ...doubt.others] as character (character)}
          <button type="button" onclick={() => settle(doubt, character)}><b>{character}</b> {t(`page.${kindOf(character)}`)}</button>
        {/each}
      </div>
    </fieldset>
  {/each}
  {#if reading.otherReadings.length}<p>{t('page.doubts.both')}</p>{/if}
</div>
