// A keyboard-wedge reader types a document's lines as a keyboard would, wherever the focus is. An Android reader may
// insert them through the input method instead, without key events. This file tells both kinds of burst from a person's
// typing, by their pace and their content, and keeps them from the page.
import { countForeign, decodeStrokes, endsLine, spellText, type Stroke } from './layout'
import { findZone, looksWhole, splitLines } from './lines'

/** The slowest mean pace of a reader, in milliseconds a key. It equals 200 words a minute. */
const pace = 60
/** The silence that ends a run of keys, in milliseconds. */
const silence = 250
/** The same while lines are still missing: some readers pause between them. */
const longSilence = 1000

/** Whoever takes the scans. */
export type Listener = {
  /** Says which bursts are wanted now. With `certain`, long text without a zone's fillers is left alone: it may be a password. */
  wants(): 'all' | 'certain' | 'none'
  /** A run of keys begins. The result is called if they are a reader's, once what they wrote into a field is undone. */
  expect(): () => void
  /** The reader has finished. */
  receive(lines: string[]): void
}

type Field = HTMLInputElement | HTMLTextAreaElement | HTMLSelectElement

/** Notes what the page's fields hold, and gives the function that puts it back. */
function rememberFields(): () => void {
  const fields = [...document.querySelectorAll<Field>('input:not([type=file]), textarea, select')]
  const values = fields.map((field) => field.value)
  return () => fields.forEach((field, i) => {
    if (field.value === values[i]) return
    field.value = values[i]!
    field.dispatchEvent(new Event(field instanceof HTMLSelectElement ? 'change' : 'input', { bubbles: true }))
  })
}

/** Reports whether a run comes from a reader. It has to tell before the end of the shortest first line. */
function comesFromReader(run: Stroke[], certain: boolean, inserted: boolean): boolean {
  if (run.length < 8 || run.at(-1)!.timeStamp - run[0]!.timeStamp > pace * (run.length - 1)) return false
  const text = decodeStrokes(run).trimStart()
  // People insert whole words too, by pasting or from a keyboard's suggestions, so only the content tells.
  if (inserted) return findZone(text) === 0 && !countForeign(text) && (!certain || /^[ACIPV]/.test(text))
  // A zone starts with the document's code. A card's first line may have no filler at all, but it has a number.
  if (/^[ACIPV][A-Z0-9<]*$/.test(text) && (text.includes('<') || (!certain && /^.[A-Z]{4}\w{9}/.test(text) && /\d/.test(text)))) return true
  // What cannot be decoded is a reader's all the same, and the officer has to be told.
  return !certain && run.length >= 25 && !text.includes(' ')
}

/** Listens for readers for as long as the page lives. */
export function listenForReaders(listener: Listener) {
  let run: Stroke[] = []
  let insertedInto: EventTarget | null = null
  let recognised = false
  let restoreFields = () => {}
  let announceReader = () => {}
  let timer: ReturnType<typeof setTimeout> | undefined
  let scanEnded = -Infinity

  const readLines = () => splitLines(decodeStrokes(run))
  const allowedSilence = () => (recognised && !looksWhole(readLines()) ? longSilence : silence)

  function endRun() {
    clearTimeout(timer)
    const lines = recognised && readLines()
    run = []
    recognised = false
    restoreFields = () => {}
    if (lines) listener.receive(lines)
  }

  function swallow(e: Event) {
    e.preventDefault()
    e.stopPropagation()
  }

  /** Adds the strokes of an event to the run. field is where they are inserted, or null for a key. */
  function extendRun(e: Event, strokes: Stroke[], field: EventTarget | null) {
    // The time of a key's event is that of the key, however late a busy tablet hands it over.
    if (run.length && Math.abs(e.timeStamp - run.at(-1)!.timeStamp) > allowedSilence()) endRun()
    if (!recognised && strokes.every(endsLine)) {
      if (Math.abs(e.timeStamp - scanEnded) < 2 * silence) swallow(e)
      return endRun()
    }
    if (!recognised && field !== insertedInto) endRun()
    if (!run.length) {
      insertedInto = field
      restoreFields = rememberFields()
      announceReader = listener.expect()
    }
    run = run.concat(strokes)
    if (!recognised && comesFromReader(run, listener.wants() === 'certain', field !== null)) {
      recognised = true
      restoreFields()
      announceReader()
    }
    if (recognised) {
      swallow(e)
      scanEnded = e.timeStamp
    }
    clearTimeout(timer)
    timer = setTimeout(endRun, recognised ? allowedSilence() : longSilence)
  }

  function noteKey(e: KeyboardEvent) {
    // A browser that fills a form in sends events without a key.
    if (listener.wants() === 'none' || e.repeat || e.ctrlKey || e.altKey || e.metaKey || (e.key?.length !== 1 && !endsLine(e))) return
    extendRun(e, [e], null)
  }

  /** Takes text before it reaches a field, which would drop its line breaks and cut it to length. */
  function noteText(e: InputEvent) {
    const wanted = listener.wants()
    const text = e.inputType === 'insertLineBreak' ? '\n' : e.data
    // A word that is being composed is sent anew with each letter, and cannot be kept from the field.
    if (wanted === 'none' || !text || !e.cancelable || (wanted === 'certain' && e.inputType === 'insertFromPaste')) return
    const isEchoOfKey = !recognised && !insertedInto && text === run.at(-1)?.key
    if (!isEchoOfKey) extendRun(e, spellText(text, e.timeStamp), e.target)
  }

  addEventListener('beforeinput', noteText, { capture: true })
  addEventListener('keydown', noteKey, { capture: true })
}
