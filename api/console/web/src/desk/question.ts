import type { Schemas } from '../lib/api'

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

/** After this many photos without a usable face, the officer is no longer urged to take another. */
export const maxFailedPhotos = 2

/** Gives what a lead asks for, the most telling first. A photo that has failed too often comes last. */
export function listQuestions(lead: Schemas['Lead'], failedPhotos = 0): Question[] {
  const all = [...new Set(lead.ask_for?.flatMap(({ code }) => questions[code] ?? []))]
  return failedPhotos >= maxFailedPhotos && all.includes('photo') ? [...all.filter((question) => question !== 'photo'), 'photo'] : all
}

/** Gives what the officer is told to do about a lead's questions: answer one, take the photo again, or give it up. */
export function chooseRequest(lead: Schemas['Lead'], failedPhotos = 0): Question | 'photo.again' | 'photo.failed' | undefined {
  const [first] = listQuestions(lead, failedPhotos)
  if (first !== 'photo' || !failedPhotos) return first
  return failedPhotos < maxFailedPhotos ? 'photo.again' : 'photo.failed'
}
