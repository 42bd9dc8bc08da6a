import { answer, api, type Schemas } from '../lib/api'
import { jpeg } from './photo'

/** The longest side of a frame, in pixels: enough to judge by, little on a poor link. */
const longest = 480
const quality = 0.6
/** Milliseconds: from an answer to the next frame, and how long guidance is worth waiting for. */
const pace = 1000
const patience = 1500
/** How long an instruction stays at least, ms. */
const steady = 1500
/** The pause after a late answer or none, ms; twice as long each time in a row, up to a limit. */
const [pause, longestPause] = [5000, 60_000]
/** The next pause, and the end of the last. They outlast a traveller: on a thin link a frame would only hold up the next search. */
let rest = pause
let restEnd = 0

/** What to mend; null when nothing is, undefined while the node does not say. cue is set if the face is covered. */
export type Guidance = (Schemas['Advice'] & { cue?: string }) | null | undefined

/** Asks the node where the face in a picture is, and what is wrong with it. */
export function judgeFrame(picture: Blob, signal: AbortSignal) {
  const form = new FormData()
  form.append('photo', picture)
  return answer(api.POST('/v1/faces/quality', { body: form as never, bodySerializer: () => form, signal }))
}

/**
 * Has the node judge small frames of a film, one at a time, and tells what is to be mended
 * whenever that changes. The node searches and keeps nothing. Gives what ends it.
 */
export function guide(film: HTMLVideoElement, tell: (what: Guidance) => void): () => void {
  let over = false
  let call: AbortController | undefined
  let told: Guidance
  let since = 0
  // A camera begins in the dark.
  let next = setTimeout(look, Math.max(pace, restEnd - performance.now()))
  let change: ReturnType<typeof setTimeout> | undefined

  function say(what: Guidance) {
    clearTimeout(change)
    if (over || (what === null ? told === null : what?.fr === told?.fr && told !== null)) return
    change = setTimeout(() => {
      since = Date.now()
      tell((told = what))
    }, Math.max(0, since + steady - Date.now()))
  }
  async function judge(): Promise<Guidance> {
    const { signal } = (call = new AbortController())
    const { bytes } = await jpeg(film, longest, quality)
    const late = setTimeout(() => call?.abort(), patience)
    try {
      const verdict = await judgeFrame(bytes, signal)
      const cover = verdict.quality?.flags?.find((flag) => flag.endsWith('_covered'))
      return verdict.advice ? { ...verdict.advice, cue: cover && `photo_${cover}` } : null
    } finally {
      clearTimeout(late)
    }
  }
  async function look() {
    let wait = pace
    try {
      say(document.hidden ? undefined : await judge())
      rest = pause
    } catch {
      if (over) return
      say(undefined)
      wait = rest
      restEnd = performance.now() + rest
      rest = Math.min(2 * rest, longestPause)
    }
    if (!over) next = setTimeout(look, wait)
  }
  return () => {
    over = true
    call?.abort()
    clearTimeout(next)
    clearTimeout(change)
  }
}
