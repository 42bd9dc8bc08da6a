import type { Schemas } from './api'

/** What the officer is told. It is the lead's outcome, with a referral for the document alone set apart. */
export type Outcome = Schemas['LeadOutcome'] | 'document'

/** Gives the candidates that pass the threshold. */
export const listPassing = (lead: Schemas['Lead']) => lead.candidates.filter((c) => c.threshold !== 'below')

/** Gives the outcome that the officer is told. */
export const readOutcome = (lead: Schemas['Lead']): Outcome =>
  lead.outcome === 'refer' && !listPassing(lead).length ? 'document' : lead.outcome
