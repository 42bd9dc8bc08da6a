import { Check } from '../lead/check.svelte'
import { findPhotoCue } from '../lead/outcome'
import type { Schemas } from '../lib/api'
import type { Searched } from '../referral/referral'
import type { Form } from './form.svelte'
import type { Interview } from './interview.svelte'
import { listQuestions } from './question'

function listAskedKinds(lead: Schemas['Lead'], { request, photo, portrait }: Searched): Schemas['EvidenceKind'][] {
  const zone = lead.mrz
  const hasCue = (code: string) => lead.cues.some((cue) => cue.code === code)
  // Of two photos, one may have been compared.
  const skippedFaces = hasCue('face_search_off') || (hasCue('face_not_compared') && !lead.faces.length)
  const has: [Schemas['EvidenceKind'], unknown][] = [
    ['face', (photo || portrait) && !skippedFaces],
    ['name', request.names || zone?.surname || zone?.given],
    ['birth', request.birth || zone?.birth?.date],
    ['document', request.documents || zone?.number],
    ['parents', request.parents && !request.cannot_answer?.includes('parents_of_traveller')],
    ['birth_place', request.birth?.place && !request.cannot_answer?.includes('birthplace_of_traveller')],
    ['sex', request.sex],
    ['nationality', request.nationality],
  ]
  return has.filter(([, is]) => is).map(([kind]) => kind)
}

/** The answer to one search at the desk. Making it notes in the interview whether a photo is still owed. */
export class Answer extends Check {
  /** What the lead was asked with. */
  readonly asked: Schemas['EvidenceKind'][]
  /** Whom the lead was searched for. */
  readonly identity: Pick<Form, 'name' | 'number' | 'zone'>

  constructor(lead: Schemas['Lead'], searched: Searched, { name, number, zone }: Form, interview: Interview) {
    super(lead, searched)
    const { photo } = searched
    // A cover near the limit may show in the viewfinder's frame and not in the photo.
    if (photo?.cue && !findPhotoCue(lead)) lead.cues.push({ code: photo.cue, reason: '' })
    this.asked = listAskedKinds(lead, searched)
    this.identity = { name, number, zone }
    if (!listQuestions(lead).includes('photo')) interview.failedPhotos = 0
    else if (photo) interview.failedPhotos++
    this.failedPhotos = interview.failedPhotos
    // Papers with a poor portrait are checked as well as papers without one.
    const reliesOnFace = photo || !this.asked.some((kind) => kind === 'name' || kind === 'document')
    this.isFaceUnchecked = Boolean(reliesOnFace && findPhotoCue(lead)) || (interview.expectsFace && !photo)
    this.needsRetake = lead.outcome === 'none' && this.isFaceUnchecked && !interview.unanswerable.includes('photo')
    interview.expectsFace ||= this.isFaceUnchecked
  }
}
