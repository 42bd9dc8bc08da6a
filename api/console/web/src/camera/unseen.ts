// A frame that a search took by itself may show a bystander. It can find somebody, but rules nobody out until the officer has seen it.
import { findPhotoCue } from '../lead/outcome'
import type { Schemas } from '../lib/api'
import { listReferable } from '../referral/referral'

/** Reports whether the face in a search may have ruled out somebody whom the papers brought up. */
export function mayHaveRuledOut(lead: Schemas['Lead'], request: Schemas['MatchRequest']) {
  const hasPapers = request.names || request.documents || request.mrz || request.chip
  return Boolean(hasPapers && lead.faces.length && !findPhotoCue(lead) && (lead.ruled_out_by_face || lead.cleared))
}

/** Reports whether a lead refers somebody whom another does not, or leaves a doubt where the other has none. */
export function findsMore(lead: Schemas['Lead'], other: Schemas['Lead']) {
  const known = listReferable(other)
  return listReferable(lead).some((id) => !known.includes(id)) || (lead.outcome !== 'none' && other.outcome === 'none')
}
