import { playNotes } from '../lib/sound'

/** The notes for a traveller who arrives and for one to release, in hertz. */
const tunes = { waiting: [660, 880], release: [880, 660, 880, 660] }
/** The time from one note to the next, in seconds. */
const beat = 0.25

/** The queue's sound. Unlike the sound of a search it is on by default, since nobody watches the queue all day. */
class Chime {
  on = $state(localStorage.getItem('queue-sound') !== 'off')
  /** Browsers allow no sound until somebody has touched the page. */
  blocked = $state(false)
  private audio: AudioContext | undefined

  /** Asks the browser for sound, now and at each touch. */
  prepare() {
    if (this.audio) return
    const audio = (this.audio = new AudioContext())
    const noteState = () => (this.blocked = audio.state !== 'running')
    audio.addEventListener('statechange', noteState)
    setTimeout(noteState, 500) // A context that is allowed also starts as suspended.
    for (const kind of ['click', 'keydown']) addEventListener(kind, () => void audio.resume(), true)
  }

  choose(on: boolean) {
    this.on = on
    if (on) localStorage.removeItem('queue-sound')
    else localStorage.setItem('queue-sound', 'off')
    this.play('waiting')
  }

  play(tune: keyof typeof tunes) {
    if (this.on && this.audio?.state === 'running') playNotes(this.audio, tunes[tune], beat)
  }
}

export const chime = new Chime()
