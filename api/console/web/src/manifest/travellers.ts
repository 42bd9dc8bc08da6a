import { api, type Schemas } from '../api'
import { VerdictForm } from '../verdict.svelte'
import { date } from '../words.svelte'

export type Traveller = Schemas['ManifestTraveller']

/** The groups in which travellers are shown, the most urgent first. */
export const groups = ['refer', 'not_screened', 'need_more', 'warned', 'none'] as const
export type Group = (typeof groups)[number]

/** Gives a traveller's group. */
export function findGroup(traveller: Traveller): Group {
  if (traveller.outcome !== 'none') return traveller.outcome
  return traveller.warnings.length || traveller.cues?.length || traveller.documents?.length ? 'warned' : 'none'
}

/** Gives the date of birth, the nationality and the document numbers on one line. */
export function describePerson({ birth, nationality, documents = [] }: Schemas['ManifestPerson']): string {
  const born = [birth?.date, birth?.to].flatMap((day) => (day ? date(day) : [])).join('–')
  return [born, nationality, ...documents.map((d) => d.number)].filter(Boolean).join(' · ')
}

/** Gives a traveller's result to the desk's components. They read only the fields that a traveller and a lead share. */
export const asLead = (traveller: Traveller) => traveller as unknown as Schemas['Lead']

/** Makes the verdict forms of a traveller's candidates, by entry. */
export function createForms(traveller: Traveller): Record<string, VerdictForm> {
  const forms = traveller.candidates.map(({ entry_id }) => {
    const form = new VerdictForm((said, key, signal) => {
      const body = { receipt: traveller.receipt ?? '', entry_id, ...said }
      return api.POST('/v1/adjudications', { params: { header: { 'Idempotency-Key': key } }, body, signal })
    })
    return [entry_id, form] as const
  })
  for (const [, form] of forms) form.others = forms.map(([, other]) => other).filter((other) => other !== form)
  return Object.fromEntries(forms)
}
