import type { VerdictForm } from '../lead/verdict.svelte'
import { createVerdicts } from '../referral/referral'
import { date, type Schemas } from '../shell/kit'

export type Traveller = Schemas['ManifestTraveller']

/** The groups in which travellers are shown, the most urgent first. */
export const groups = ['refer', 'not_screened', 'need_more', 'warned', 'none'] as const
export type Group = (typeof groups)[number]

/** Gives a traveller's group. */
export function findGroup(traveller: Traveller): Group {
  if (traveller.outcome !== 'none') return traveller.outcome
  return traveller.warnings.length || traveller.cues?.length || traveller.documents?.length ? 'warned' : 'none'
}

/** Reports whether a traveller has a page of their own, with candidates or a reported document. */
export const hasPage = (traveller: Traveller) => traveller.outcome === 'refer' || traveller.candidates.length > 0

/** Gives the date of birth, the nationality and the document numbers on one line. */
export function describePerson({ birth, nationality, documents = [] }: Schemas['ManifestPerson']): string {
  const born = [birth?.date, birth?.to].flatMap((day) => (day ? date(day) : [])).join('–')
  return [born, nationality, ...documents.map((d) => d.number)].filter(Boolean).join(' · ')
}

/** Gives a traveller's result to the desk's components. They read only the fields that a traveller and a lead share. */
export const asLead = (traveller: Traveller) => traveller as unknown as Schemas['Lead']

/** Makes the verdict forms of a traveller's candidates and reported documents. A referral takes the traveller's data with it. */
export function createForms(traveller: Traveller, reason: string): Record<string, VerdictForm> {
  const { name, birth, sex, nationality, documents } = traveller.person
  const request: Schemas['MatchRequest'] = {
    names: name ? [{ full: name }] : [], birth, sex, nationality, documents, purpose: 'border_check', reason,
  }
  return createVerdicts(asLead(traveller), { request, photo: null, face: null, portrait: null })
}
