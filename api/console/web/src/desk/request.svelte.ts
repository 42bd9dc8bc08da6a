import { session } from '../account/session.svelte'
import type { Photo } from '../camera/photo'
import { findsMore, mayHaveRuledOut } from '../camera/unseen'
import type { Refused, Schemas } from '../lib/api'
import { playOutcome } from '../lib/sound'
import { t } from '../lib/words.svelte'
import { listReferable } from '../referral/referral'
import { holdLead } from '../referral/skipped'
import type { Camera } from './camera.svelte'
import { type Form, zoneLines } from './form.svelte'
import { sendMatch } from './match'
import type { Question } from './question'

/** How long a search may take, in milliseconds. */
const patience = 90_000

/** Why the person at the desk searches. It alone goes from one traveller to the next. Empty stands for the usual one. */
export const why = $state<{ purpose: Schemas['Purpose'] | ''; reason: string }>({ purpose: '', reason: '' })

/** Gives the reason that counts when none was typed. */
export const usualReason = () => session.me?.usual_reason || [t('why.reason.default'), session.me?.post].filter(Boolean).join(', ')

/** Gives the purpose and the reason that a search is sent with. */
export const readWhy = () => ({
  purpose: why.purpose || (session.me?.usual_purpose ?? 'border_check'),
  reason: why.reason.trim() || usualReason(),
})

function describeZone({ zone, currentReading: reading, anyway }: Form): Pick<Schemas['MatchRequest'], 'mrz' | 'chip'> {
  const lines = zoneLines(zone)
  if (!lines.length) return {}
  if (reading?.chip?.dg1) return { chip: { dg1: reading.chip.dg1, accept_errors: anyway } }
  // The node warns of doubts when it gets other readings, so the lines stand in for them if there are none.
  const others = reading?.otherReadings.length ? reading.otherReadings : [lines]
  return { mrz: { lines, accept_errors: anyway, ...(reading?.doubts.length && { other_readings: others }) } }
}

/** Gives the body of a search. knownBirth is the date that a place of birth is sent with. */
export function describeForm(form: Form, knownBirth: Schemas['ProbeBirth'] | undefined, unanswerable: Question[]): Schemas['MatchRequest'] {
  const [name, number, father, mother, place] = [form.name, form.number, form.father, form.mother, form.place].map((text) => text.trim())
  const [issuer, nationality] = [form.issuer, form.nationality].map((code) => code.trim().toUpperCase())
  const fromDocument = form.fromDocument.filter((field) => (field === 'parents' ? father || mother : place && knownBirth))
  return {
    ...readWhy(),
    ...describeZone(form),
    ...(name && { names: [{ full: name }] }),
    ...((form.birth || place) && knownBirth && { birth: { ...knownBirth, ...(place && { place }) } }),
    ...((father || mother) && { parents: { father, mother } }),
    ...(number && { documents: [{ number, ...(issuer && { issuer }) }] }),
    ...(nationality && { nationality }),
    ...(form.sex && { sex: form.sex }),
    ...(fromDocument.length && { from_document: fromDocument }),
    ...(unanswerable.length && { cannot_answer: unanswerable.map((question) => `${question}_of_traveller` as const) }),
  }
}

/** One search on its way to the node. The next search is a new Request, so no error outlives its cause. */
export class Request {
  /** The bytes of photos that are being sent, and when they began to leave. */
  upload = $state.raw<{ bytes: number; since: number } | null>(null)
  problem = $state.raw<Refused | null>(null)
  /** Takes the officer's answer while he is asked whether the camera's frame shows the traveller. */
  answerFrame = $state.raw<((isTraveller: boolean) => void) | null>(null)
  /** What the lead took on this tablet, from the photo on, in milliseconds; a person's own time is left out. */
  took = 0
  isCancelled = false
  private readonly call = new AbortController()

  /** Gives the lead that counts, which means nothing if the request was cancelled meanwhile. */
  async send(body: Schemas['MatchRequest'], camera: Camera): Promise<Schemas['Lead']> {
    const late = setTimeout(() => this.call.abort(), patience)
    try {
      const begun = performance.now()
      const lead = await this.post(body, camera, camera.photo)
      const isUnseen = camera.hasFrame && camera.photo !== camera.seenFrame && !camera.face
      const byPapers = isUnseen && mayHaveRuledOut(lead, body) ? await this.post(body, camera, null) : lead
      this.took = performance.now() - begun + (camera.photo?.took ?? 0)
      return !this.isCancelled && findsMore(byPapers, lead) ? await this.askAboutFrame(lead, byPapers, camera) : lead
    } finally {
      clearTimeout(late)
    }
  }

  cancel() {
    this.isCancelled = true
    this.call.abort()
    this.answerFrame?.(false)
  }

  private post(body: Schemas['MatchRequest'], camera: Camera, live: Photo | null) {
    const photos = ([[live, camera.face, 'live'], [camera.portrait, camera.portraitFace, 'document']] as const)
      .flatMap(([photo, face, source]) => (photo ? [{ photo, face, source }] : []))
    return sendMatch(body, photos, this.call.signal, (bytes) => (this.upload = bytes ? { bytes, since: Date.now() } : null))
  }

  /** Asks whether the frame shows the traveller, and gives the lead that counts. A search that is given up meanwhile skips both. */
  private async askAboutFrame(withFrame: Schemas['Lead'], byPapers: Schemas['Lead'], camera: Camera) {
    const held = [withFrame, byPapers].map((lead) => holdLead(lead, listReferable(lead)))
    playOutcome('need_more')
    const isTraveller = await new Promise<boolean>((answer) => (this.answerFrame = answer))
    this.answerFrame = null
    if (this.isCancelled) held.forEach((one) => one.skip())
    else if (isTraveller) camera.seenFrame = camera.photo
    else {
      // The bystander may be listed himself.
      if (withFrame.outcome === 'refer' && findsMore(withFrame, byPapers)) held[0]!.skip()
      URL.revokeObjectURL(camera.photo!.url)
      camera.photo = null
    }
    held.forEach((one) => one.release())
    return isTraveller ? withFrame : byPapers
  }
}
