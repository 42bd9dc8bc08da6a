import type { Schemas } from '../lib/api'

/** What the officer is told. It is the lead's outcome, with the cases set apart that call for other words. */
export type Outcome = Schemas['LeadOutcome'] | 'document' | 'unsettled' | 'poor_photo' | 'fetch_supervisor' | 'list_incomplete'

/** Gives the candidates that pass the threshold. */
export const listPassing = (lead: Schemas['Lead']) => lead.candidates.filter((c) => c.threshold !== 'below')

/** Gives the namesakes that are referred because the traveller could not answer. */
export const listUnsettled = (lead: Schemas['Lead']) => lead.candidates.filter((c) => c.unsettled)

/** Reports whether the node tells this account nothing of a candidate's entry. */
export const isConcealed = (candidate: Schemas['Candidate']) => candidate.action === 'withheld'

/** Gives the ids of the reports on the traveller's documents. A number that is only near a reported one is none. */
export const listReports = (lead: Schemas['Lead']) => [...new Set(lead.documents?.filter((d) => d.kind !== 'near').map((d) => d.report_id))]

/** Reports whether a cue says that the traveller's own face was not compared. No retake mends a document's portrait. */
export const isFaceMissed = (cue: Schemas['Cue']) => cue.code === 'face_not_compared' && !cue.document_only

/** Gives the cue which says that a photo was too poor to rule anybody out. */
export const findPhotoCue = ({ cues }: Schemas['Lead']) => cues.find(({ code }) => code.startsWith('photo_')) ?? cues.find(isFaceMissed)

/** Gives the outcome that the officer is told. */
export function readOutcome(lead: Schemas['Lead'], isFaceUnchecked = false): Outcome {
  // A traveller of a manifest may have no list of cues.
  const hasCue = (code: string) => lead.cues?.some((cue) => cue.code === code)
  if (lead.outcome === 'none' && isFaceUnchecked) return 'poor_photo'
  if (lead.outcome === 'not_checked' && hasCue('list_incomplete')) return 'list_incomplete'
  if (lead.outcome !== 'refer' || listPassing(lead).length) return lead.outcome
  if (hasCue('fetch_supervisor') && !listReports(lead).length) return 'fetch_supervisor'
  return listUnsettled(lead).length && !listReports(lead).length ? 'unsettled' : 'document'
}

type Warrants = [Schemas['Candidate'], ...Schemas['Candidate'][]]

/** Gives the warrants of each listed person, the one with the gravest action first. */
export function groupByPerson(candidates: Schemas['Candidate'][]): Warrants[] {
  const findPerson = (c: Schemas['Candidate']) => c.person?.entry_ids[0] ?? c.entry_id
  const weigh = (c: Schemas['Candidate']) => 2 * Number(c.action === c.links?.action) + Math.sign(c.faces.length)
  const listWarrants = (person: string) => candidates.filter((c) => findPerson(c) === person).sort((a, b) => weigh(b) - weigh(a))
  return [...new Set(candidates.map(findPerson))].map(listWarrants) as Warrants[]
}

/** Gives the language by which a name in another script is shown. */
export const findLanguage = (name?: Schemas['Name']): string | undefined =>
  ({ Arab: 'ar', Nkoo: 'nqo', Latn: undefined })[name?.script ?? 'Latn']
