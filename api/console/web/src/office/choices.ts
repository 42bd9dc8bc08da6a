import { word } from '../lib/words.svelte'
import { t } from './words'

/** The options of a select, each as its code and its words. */
export type Choices = readonly (readonly [string, string])[]

export const listCategories = (): Choices =>
  (['smuggler', 'trafficker', 'document_fraud', 'facilitator'] as const).map((code) => [code, t(`category.${code}`)])

export const listActions = (): Choices =>
  (['locate', 'discreet_check', 'inquiry_check', 'specific_check', 'refuse', 'seize_document', 'arrest'] as const)
    .map((code) => [code, t(`action.${code}`)])

export const listSexes = (): Choices => (['M', 'F', 'X'] as const).map((code) => [code, t(`sex.${code}`)])

export const listDocumentTypes = (): Choices =>
  (['passport', 'identity_card', 'residence_permit', 'visa', 'driving_licence', 'other'] as const)
    .map((code) => [code, t(`document.${code}`)])

/** Names a field of an entry or a column of a list. Some are named after a kind of document or object. */
export const translateField = (field: string, otherwise = field): string =>
  word('column', field, '') || word('document', field, '') || word('object', field, otherwise)
