<script lang="ts">
  import { come } from '../lib/api'
  import { t } from '../lib/words.svelte'
  import { zoneLines } from './form.svelte'
  import { traveller } from './traveller.svelte'

  // The ways to enter a document's lines. filming is true while the camera shows the document.
  let { filming = $bindable(false) }: { filming?: boolean } = $props()
  const parts = come(() => import('../page/parts'))
  const lines = $derived(zoneLines(traveller.form.zone))
  /** A whole zone has 2 lines of 44 or 36 characters, or 3 of 30. Readers may drop the fillers that end the first line. */
  const complete = $derived([72, 88, 90].includes(lines.join('').length) || (lines.length === 2 && lines[1]!.length === 44))
  let typed = 0

  // A reader ends with Enter, at once; a person who presses it at a whole zone searches.
  function enter(e: KeyboardEvent & { currentTarget: HTMLTextAreaElement }) {
    if (e.key !== 'Enter' || !complete) return
    e.preventDefault()
    if (e.timeStamp - typed > 500) e.currentTarget.form?.requestSubmit()
  }
</script>

{#await parts then part}<part.PageReader bind:filming />{/await}
<div class="field">
  <label for="zone">{t('zone.title')}</label>
  <textarea id="zone" class="zone" rows="2" bind:value={traveller.form.zone} onkeydown={enter} oninput={(e) => (typed = e.timeStamp)}
    maxlength="200" wrap="off" autocapitalize="characters" autocomplete="off" spellcheck="false" aria-describedby="zone-more"></textarea>
  <p class="hint" id="zone-more">{lines.length ? t('zone.count', { counts: lines.map((l) => l.length).join(' + ') }) : t('zone.hint')}</p>
</div>
{#await parts then part}<part.ZoneReading {lines} {complete} />{/await}
