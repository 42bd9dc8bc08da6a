import type { Schemas } from '../../lib/api'
import type { Sending } from '../../office/send.svelte'
import { decide } from '../policy'

export type Terms = Required<Schemas['PartnerTerms']>
type Policy = Schemas['SharingPolicy']

/** Returns a partner's terms with every field filled in. */
export const findTerms = (partner: string, policy?: Policy): Terms =>
  ({ partner, ask_first: [], bureau: '', paused: false, ...policy?.terms?.find((terms) => terms.partner === partner) })

export const isRestricting = (terms: Terms): boolean => terms.ask_first.length > 0 || terms.bureau.trim() !== '' || terms.paused

/** Replaces one partner's terms, and reports whether that was done. */
export async function saveTerms(sending: Sending, policy: Policy, terms: Terms): Promise<boolean> {
  const others = policy.terms?.filter(({ partner }) => partner !== terms.partner) ?? []
  return !!(await decide(sending, policy, { terms: isRestricting(terms) ? [terms, ...others] : others }))
}
