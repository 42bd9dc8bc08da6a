// One traveller for each outcome of a search in the list of `vigie demo` (cmd/internal/cli/demo/cast.go).
import { shrink } from '../camera/photo'
import type { Form } from '../desk/form.svelte'
import type { Question } from '../desk/question'
import { answer, api } from '../lib/api'

export type Example = {
  id: 'none' | 'face' | 'name' | 'passport' | 'partner' | 'stolen' | 'question' | 'unsettled' | 'paperless'
  typed?: Partial<Pick<Form, 'name' | 'day' | 'month' | 'year' | 'zone' | 'number' | 'issuer'>>
  cannotAnswer?: Question[]
}

const namesake = { name: 'Mamadou Ndiaye', day: '23', month: '08', year: '1979', number: 'A04817297', issuer: 'SEN' }

export const examples: Example[] = [
  { id: 'none', typed: { name: 'Awa Tendeng', day: '02', month: '09', year: '1996' } },
  { id: 'face' },
  { id: 'name', typed: { name: 'Mamadu Seku Jallow', year: '1984' } },
  { id: 'passport', typed: { zone: 'P<UTOKOUROUMA<SYLLA<<AISSATOU<<<<<<<<<<<<<<<\nU0194382<1UTO9103085F3106305<<<<<<<<<<<<<<<8' } },
  { id: 'partner', typed: { name: 'Karim Belvarez', day: '23', month: '10', year: '1988' } },
  { id: 'stolen', typed: { name: 'Paul Sagna', year: '1990', number: 'S61937204', issuer: 'UTO' } },
  { id: 'question', typed: namesake },
  { id: 'unsettled', typed: namesake, cannotAnswer: ['parents'] },
  // The listed man of this name has no photo, so nothing is left to ask.
  { id: 'paperless', typed: { name: 'Ousmane Camara' }, cannotAnswer: ['birth', 'document', 'parents'] },
]

/** Gives a listed man's portrait. The console ships no face, so it gets one as any officer does: by an audited search of his name. */
export async function fetchPortrait() {
  const { candidates, receipt } = await answer(api.POST('/v1/match', {
    body: {
      names: [{ full: 'Victor Almeran' }], birth: { date: '1993-02-11' }, limit: 1,
      purpose: 'border_check', reason: 'demonstration of vigie',
    },
  }))
  const listed = candidates.find((candidate) => candidate.specimen)
  const face = listed?.faces[0]
  if (!face) throw new Error('the list has no portrait for the example')
  return shrink(await answer(api.GET('/v1/entries/{entry}/faces/{face}/photo', {
    params: { path: { entry: listed.entry_id, face }, query: { consistency: 'local', receipt } }, parseAs: 'blob',
  })))
}
