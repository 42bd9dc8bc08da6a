import type { VerdictForm } from '../lead/verdict.svelte'

/** Records that a passenger never came, and returns the node's refusal if there is one. No verdict stays chosen in the form. */
export async function recordAbsence(form: VerdictForm): Promise<unknown> {
  if (form.sending) return null
  form.choose('inconclusive')
  form.grounds = []
  await form.give(true)
  const { problem } = form
  form.problem = null
  form.verdict = ''
  return problem
}
