// The words of a hit report, for its owner and for the bureau that lets it leave.
import type { Schemas } from '../api'
import { nameMeasure } from '../instruction'
import { nameVerdict } from '../verdict.svelte'
import { t } from './words'

const join = (...parts: (string | false | undefined)[]) => parts.filter(Boolean).join(' · ')

/** Says what has become of a report's traveller. */
export function nameReport({ verdict, did_not_come, on_document, measure, escaped }: Schemas['HitReport']): string {
  return join(did_not_come ? t('absent.said') : nameVerdict(verdict, on_document), measure && nameMeasure(measure, escaped))
}

/** Gives a report's ticket, whether it is about a document, and the action that held then. */
export function describeReport({ ticket, on_document, action }: Schemas['HitReport']): string {
  const asked = action && t('reports.action', { action: t(`action.${action}`) })
  return join(ticket && `№ ${ticket}`, on_document && t('referred.unknown'), asked)
}
