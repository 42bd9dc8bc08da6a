import { age, moment, type Schemas, session } from '../shell/kit'
import { t } from './words'

/** Says how long a traveller has waited or when he was checked, and whether by a colleague. */
export function describeStay({ stop, searched_at, colleague }: Schemas['Referral']): string {
  const time = stop?.at_post ? t('shift.since', { age: age(session.nodeNow - Date.parse(stop.since)) }) : moment(searched_at)
  return colleague ? `${time} · ${t('notice.colleague')}` : time
}
