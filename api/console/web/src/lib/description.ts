// The details that describe a person, such as distinguishing marks. Their labels in the shared table say which there are.
import labels from '../shared/details.fr'

type KeyOf<Label> = Label extends `column.${infer Key}` ? Key : never
export type DescriptionKey = KeyOf<keyof typeof labels>

export const descriptionKeys = Object.keys(labels).map((label) => label.replace('column.', '') as DescriptionKey)
