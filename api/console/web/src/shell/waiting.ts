import { session } from '../account/session.svelte'
import { t } from '../lib/words.svelte'

/** Says how many leads wait for a decision, and how many orders are to be carried out. */
export function describeWaiting() {
  const n = session.waiting - session.orders
  return [n && t('nav.waiting', { n }), session.orders && t('nav.orders', { n: session.orders })].filter(Boolean).join(' ')
}
