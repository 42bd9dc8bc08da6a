<!-- The doubts that keep rows back. Each answer says what it does, counts for all the question's rows, and has the plan made again. -->
<script lang="ts">
  import { Card, date, translateField, type Schemas, t, word } from '../office/kit'
  import { listSamples, makeRowNamer } from './findings'
  import type { Upload } from './upload.svelte'

  type Hold = Schemas['ListHold']
  type Answer = [label: string, give: () => unknown]
  type Props = { upload: Upload; reading: Schemas['ListReading']; showLines: (lines: number[]) => void }
  let { upload, reading, showLines }: Props = $props()
  /** The fields that are offered for a column that a question is about. No answer to such a question leaves a person out. */
  const columnFields: Record<string, string[]> = {
    end_unread: ['expires_at'], column_unread: ['passport', 'identity_card', 'birth'], names_repeated: [],
  }
  let limit = $state(4)
  const holds = $derived([...reading.holds ?? []].sort((a, b) => Number(b.code in columnFields) - Number(a.code in columnFields)))
  const listPersons = $derived(makeRowNamer(reading))
  const answered = $derived(Object.keys(upload.wanted).length)

  const findColumn = (hold: Hold) => reading.columns.find(({ header }) => hold.code in columnFields && header === hold.column)
  const decide = (id: string, isWanted: boolean) => () => upload.answerHolds({ ...upload.wanted, [id]: isWanted })

  function listAnswers(hold: Hold): Answer[] {
    const { id, code, other_id: other, lines: { length: n } } = hold
    const end = date((upload.settings.expires_at || reading.recalled?.set?.expires_at || '').slice(0, 10))
    const keep = code === 'end_unread' ? t('answer.end', { end }) : word('answer', code, t('answer.list', { n }))
    const yes: Answer[] = other ? [[keep, decide(id, true)], [t('answer.other'), decide(other, true)]] : [[keep, decide(id, true)]]
    if (!(code in columnFields)) return [...yes, [t('answer.drop', { n }), decide(id, false)]]
    const column = findColumn(hold)
    const uses = (column ? columnFields[code]! : []).map((field): Answer => [
      field === 'expires_at' ? t('answer.use') : t('answer.read', { field: translateField(field) }),
      () => (upload.assign(column!, field), upload.answerHolds()),
    ])
    return [...uses, ...yes, [t('answer.columns'), () => (upload.run = null)]]
  }

  function explain({ code, detail, column = '', entry_name: name = '–' }: Hold) {
    if (code === 'maybe_listed') return t('vanished.question', { name })
    const fields = code === 'rows_differ' ? column.split(', ').map((key) => translateField(key.split('.').at(-1)!, key)) : []
    return `${word('hold', code, detail)} ${fields.join(', ')}`
  }
</script>

{#if holds.length || answered}
  <Card title={t('hold.title', { n: holds.length })}>
    {#snippet aside()}
      {#if answered}<button class="quiet" onclick={() => upload.answerHolds({})}>{t('hold.forget', { n: answered })}</button>{/if}
    {/snippet}
    {#each holds.slice(0, limit) as hold (hold.id)}
      {const column = $derived(findColumn(hold))}
      <fieldset class="item id" disabled={upload.sending.busy}>
        <legend><bdi>{hold.text ?? listPersons(hold.lines)}</bdi> {t('import.lines', { n: hold.lines.length })}</legend>
        <p>{explain(hold)}</p>
        {#if hold.text}<p class="note"><bdi>{column ? listSamples(reading, column) : listPersons(hold.lines)}</bdi></p>{/if}
        <div class="does">
          {#each listAnswers(hold) as [label, give] (label)}<button type="button" onclick={give}>{label}</button>{/each}
          {#if !column}<button type="button" class="quiet" onclick={() => showLines(hold.lines)}>{t('hold.show')}</button>{/if}
        </div>
      </fieldset>
    {/each}
    {#if holds.length > limit}<button type="button" class="quiet" onclick={() => (limit += 10)}>{t('more')}</button>{/if}
    {#if reading.recalled && holds.length}<p class="hint">{t('hold.edition')}</p>{/if}
  </Card>
{/if}
