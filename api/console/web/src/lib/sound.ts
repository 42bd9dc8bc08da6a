import type { Outcome } from '../lead/outcome'

/** The notes of each outcome, in hertz. */
const tunes: Record<Outcome, number[]> = {
  none: [660], need_more: [520, 660], unsettled: [520, 660, 520], not_checked: [520, 520], document: [880, 440], refer: [880, 880, 880],
  poor_photo: [520, 660], fetch_supervisor: [520, 660, 520], list_incomplete: [520, 520],
}
/** The time from one note to the next, in seconds. */
const beat = 0.18
let audio: AudioContext | undefined

/** Reports whether this device sounds the outcomes. It is silent until somebody chooses otherwise. */
export const wantsSound = () => localStorage.getItem('sound') === 'on'

/** Turns the sound on or off for this device. */
export function chooseSound(on: boolean) {
  if (on) localStorage.setItem('sound', 'on')
  else localStorage.removeItem('sound')
  playOutcome('none')
}

/** Sounds an outcome, if this device is to. */
export function playOutcome(outcome: Outcome) {
  if (!wantsSound()) return
  audio ??= new AudioContext()
  void audio.resume()
  playNotes(audio, tunes[outcome], beat)
}

/** Plays notes of some frequencies, one every so many seconds. */
export function playNotes(audio: AudioContext, frequencies: readonly number[], beat: number) {
  const volume = new GainNode(audio, { gain: 0.2 })
  volume.connect(audio.destination)
  for (const [i, frequency] of frequencies.entries()) {
    const note = new OscillatorNode(audio, { frequency })
    note.connect(volume)
    note.start(audio.currentTime + i * beat)
    note.stop(audio.currentTime + (i + 0.7) * beat)
  }
}
