// The words of a hit report, for its owner and for the bureau that lets it leave.
import { nameVerdict } from '../lead/verdict.svelte'
import { join } from '../lib/join'
import { nameMeasure } from '../referral/instruction'
import { advice, moment, type Schemas } from '../shell/kit'
import { t } from './words'

/** Says what has become of a report's traveller. */
export function nameReport({ verdict, did_not_come, on_document, measure, escaped, object }: Schemas['HitReport']): string {
  if (object) return t('record.object')
  return join(did_not_come ? t('absent.said') : nameVerdict(verdict, on_document), measure && nameMeasure(measure, escaped))
}

/** Gives the rest of a report, so that a bureau sees everything that would leave. */
export function describeReport(report: Schemas['HitReport']): string {
  const { ticket, on_document, action, stopped_at, had_custody, calls_owner, other_findings = [] } = report
  return join(
    ticket && `№ ${ticket}`,
    on_document && t('lead.title.document'),
    stopped_at && t('reports.stopped', { time: moment(stopped_at) }),
    action && t('reports.action', { action: t(`action.${action}`) }),
    had_custody && !report.measure?.match(/arrested|handed_over/) && t('reports.custody'),
    calls_owner && t('reports.calls'),
    ...other_findings.map(advice),
  )
}
