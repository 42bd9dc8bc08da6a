// The facts of a wanted person's case, each with its name.
import { country, type Schemas } from '../shell/kit'
import { t } from './words'

export type Fact = [name: string, value: string | undefined]

export function listGrounds({ offence, legal_basis }: { offence?: string; legal_basis?: string }): Fact[] {
  return [[t('record.offence'), offence || t('record.unshared')], [t('record.basis'), legal_basis || t('record.unshared')]]
}

export function listCaseFacts(entry: Schemas['Entry']): Fact[] {
  return [
    ...listGrounds(entry),
    [t('owner'), `${entry.origin.authority} (${country(entry.origin.country)})`],
    [t('record.category'), t(`category.${entry.category}`)],
    ...(entry.objects ?? []).map(({ kind, value }): Fact => [t(`object.${kind}`), value]),
    [t('record.facts'), entry.facts],
  ]
}
