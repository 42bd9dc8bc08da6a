import { listed, t as common } from '../lib/words.svelte'
import { confirmCost } from '../office/cost'
import { answer, api, type Schemas, t } from '../office/kit'

export type Policy = Schemas['SharingPolicy']
export type Group = Schemas['FieldGroup']
/** A grant to a partner, or a rule between services. */
export type Rule = Partial<Schemas['SharingGrant'] & Schemas['ServiceRule']>
export type Terms = Required<Schemas['PartnerTerms']>

export const groups: Group[] = ['identity', 'photo', 'templates', 'documents', 'case', 'objects']
export const nameGroup = (group: Group) => t(`group.${group}`)
export const nameGroups = (all?: Group[]) => (all?.length ? all.map(nameGroup).join(' · ') : t('policy.nothing'))
export const nameCategory = (category: Schemas['Category']) => common(`category.${category}`)

/** Says what a rule shows, as labelled facts. */
export const describeRule = (rule: Rule = {}): [string, string][] => [
  [t('policy.groups'), nameGroups(rule.groups)],
  [t('policy.categories'), rule.categories?.length ? listed(rule.categories.map(nameCategory)) : rule.groups?.length ? t('all') : '–'],
  [t('documents.title'), t(rule.reports ? 'yes' : 'no')],
]

/** Returns a partner's terms with every field filled in. */
export const findTerms = (partner: string, policy?: Policy): Terms =>
  ({ partner, ask_first: [], bureau: '', paused: false, ...policy?.terms?.find((terms) => terms.partner === partner) })

export const isRestricting = (terms: Terms): boolean => terms.ask_first.length > 0 || terms.bureau.trim() !== '' || terms.paused

/** Gives an Act what it needs to put a policy in the place of the one that it was made from. */
export function changePolicy({ revision, grants, caveats, services }: Policy, change: Partial<Policy>) {
  const body = { revision, grants, caveats, services, ...change }
  const send = ({ header, signal }: { header: { 'Idempotency-Key': string }; signal: AbortSignal }) =>
    answer(api.PUT('/v1/sharing-policy', { params: { header }, body, signal }))
  return { go: t('save'), body, check: () => confirmCost({ policy: body }), send }
}
