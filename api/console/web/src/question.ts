import type { Schemas } from './api'

/** What the officer can be asked to add, with the text fields of the form that take the answer. */
export const answerFields = {
  photo: [],
  parents: ['father', 'mother'],
  birthplace: ['place', 'day', 'month', 'year'],
  birth: ['day', 'month', 'year'],
  name: ['name'],
  document: ['zone', 'number'],
} as const

export type Question = keyof typeof answerFields

const questions: Partial<Record<Schemas['SettleCode'], Question>> = {
  photo_of_traveller: 'photo',
  better_photo: 'photo',
  parents_of_traveller: 'parents',
  birthplace_of_traveller: 'birthplace',
  birth_of_traveller: 'birth',
  name_of_traveller: 'name',
  document_of_traveller: 'document',
}

/** Gives what a lead asks for, the most telling first. */
export const listQuestions = (lead: Schemas['Lead']) => [...new Set(lead.ask_for?.flatMap(({ code }) => questions[code] ?? []))]

/** Reports whether a lead asks for a photo because the one that was sent is of no use. */
export function asksForAnotherPhoto(lead: Schemas['Lead']): boolean {
  const first = lead.ask_for?.[0]?.code
  return first === 'better_photo' || (first === 'photo_of_traveller' && Boolean(lead.cues?.some((cue) => cue.code === 'face_not_compared')))
}
