<!-- What the chosen verdict rests on. -->
<script lang="ts">
  import { WifiOff } from 'lucide'
  import { advice, Line, type Schemas, session } from '../shell/kit'
  import Ticks from '../ui/Ticks.svelte'
  import Act from './Act.svelte'
  import { nameAnswer } from './names'
  import { needsReopening } from './offers'
  import type { Opened } from './record.svelte'
  import { t } from './words'

  let { one, record, verdict }: { one: Opened; record: Schemas['Adjudication']; verdict: Schemas['Verdict'] } = $props()
  const id = $props.id()
  /** An Enter that follows a character within so many milliseconds comes from a document reader. */
  const readerPace = 300
  const form = $derived(one.verdict)
  const question = $derived(verdict === 'confirmed' && form.question)
  const label = $derived(verdict === 'possible' ? 'verdict.reopen' : question && !form.note.trim() ? 'verdict.unexplained' : 'verdict.give')
  let typedAt = 0

  function ignoreReader(e: KeyboardEvent) {
    if (/^[A-Z0-9<]$/.test(e.key) && !e.altKey) typedAt = e.timeStamp
    if (e.key === 'Enter' && e.timeStamp - typedAt < readerPace && !(e.target instanceof HTMLTextAreaElement)) e.preventDefault()
  }
</script>

<svelte:window onkeydown={ignoreReader} />

{#snippet note()}
  <textarea rows="2" maxlength="300" bind:value={form.note} aria-labelledby="{id}-note" aria-describedby="{id}-hint"></textarea>
  <p class="hint" id="{id}-hint">{t('verdict.note.hint')}</p>
{/snippet}

<Act title={nameAnswer(verdict, record)} label={t(label)} isBusy={form.sending} problem={form.problem}
  save={() => form.give()} cancel={() => one.closeActs()}>
  {#if verdict === 'possible'}
    <p>{t('reopen.cost')}</p>
  {:else}
    {#if verdict === 'not_same_person' && needsReopening(record)}<p>{t('deny.cost')}</p>{/if}
    <fieldset class="grounds" aria-describedby={form.lacking ? `${id}-lacking` : undefined}>
      <legend>{t('record.grounds')}</legend>
      <Ticks all={form.offeredGrounds} name={(ground) => t(`ground.${ground}`)} bind:ticked={form.grounds} />
    </fieldset>
    {#if form.lacking && !form.grounds.length}<p class="wrong" id="{id}-lacking" role="alert">{t('verdict.lacking')}</p>{/if}
  {/if}
  {#if question}
    <p id="{id}-note">{advice(question)}</p>
    {@render note()}
  {:else}
    <details><summary id="{id}-note">{t('verdict.note')}</summary>{@render note()}</details>
  {/if}
  {#if form.sending && !session.reachable}<div role="alert"><Line tone="warn" icon={WifiOff}>{t('verdict.waiting')}</Line></div>{/if}
</Act>

<style>
  details { border: 0; }
</style>
