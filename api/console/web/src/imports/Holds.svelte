<!-- The doubts that keep rows back. One tap answers a question for all its rows, and the plan is made again. -->
<script lang="ts">
  import type { Schemas } from '../lib/api'
  import { word } from '../lib/words.svelte'
  import { t } from '../office/words'
  import type { Upload } from './upload.svelte'

  let { upload, reading }: { upload: Upload; reading: Schemas['ListReading'] } = $props()
  const maxQuestions = 30
  const maxPersons = 5
  const holds = $derived(reading.holds ?? [])
  const steps = $derived(new Map(reading.plan?.map((step) => [step.line, step])))
  const answered = $derived(Object.keys(upload.wanted).length)

  function explain({ code, detail, entry_name = '–' }: Schemas['ListHold']) {
    if (code === 'maybe_listed') return t('vanished.question', { name: entry_name })
    return code === 'withdrawn' ? t('leaving.takenOff') : word('hold', code, detail)
  }

  function listPersons(lines: number[]) {
    const persons = lines.slice(0, maxPersons).map((line) => steps.get(line))
    return persons.map((step) => `${step?.names?.[0]?.full ?? '–'} (${step?.row})`).join(', ') + (lines.length > maxPersons ? '…' : '')
  }
</script>

{#if holds.length}
  <h3>{t('hold.title', { n: holds.length })}</h3>
  {#each holds.slice(0, maxQuestions) as hold (hold.id)}
    <fieldset class="item hold">
      <legend><bdi>{hold.text ?? listPersons(hold.lines)}</bdi> {t('import.lines', { n: hold.lines.length })}</legend>
      <p>{explain(hold)}</p>
      {#if hold.code === 'rows_differ'}
        <p class="note">{hold.column?.split(', ').map((key) => word('column', key.split('.').at(-1)!, key)).join(', ')}</p>
      {/if}
      {#if hold.text}<p class="note"><bdi>{listPersons(hold.lines)}</bdi></p>{/if}
      <div class="does">
        <button type="button" disabled={upload.sending.busy} onclick={() => upload.answerHolds({ ...upload.wanted, [hold.id]: true })}>
          {hold.other_id ? t('vanished.same') : t('hold.yes')}
        </button>
        {#if hold.other_id}
          {@const answers = { ...upload.wanted, [hold.other_id]: true }}
          <button type="button" disabled={upload.sending.busy} onclick={() => upload.answerHolds(answers)}>
            {t('vanished.other')}
          </button>
        {/if}
        <button type="button" disabled={upload.sending.busy} onclick={() => upload.answerHolds({ ...upload.wanted, [hold.id]: false })}>
          {hold.other_id ? t('vanished.unwanted') : t('hold.no')}
        </button>
      </div>
    </fieldset>
  {/each}
{/if}
{#if answered}<button type="button" class="quiet" onclick={() => upload.answerHolds({})}>{t('hold.forget', { n: answered })}</button>{/if}
