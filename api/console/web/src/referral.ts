import { api, come, type Schemas } from './api'
import { listPassing } from './outcome'
import type { Photo } from './photo'
import { referrals } from './referrals.svelte'
import { VerdictForm } from './verdict.svelte'

/** What a lead was searched with. It is held apart from the form, which may show the next traveller when a referral leaves. */
export type Searched = {
  request: Schemas['MatchRequest']
  photo: Photo | null
  /** The face that was chosen among several. */
  face: Schemas['Box'] | null
  portrait: Photo | null
}

/** Gives the ids of the reports on the traveller's documents. A number that is only near a reported one is none. */
const listReports = (lead: Schemas['Lead']) => [...new Set(lead.documents?.filter((d) => d.kind !== 'near').map((d) => d.report_id))]

/** Gives the ids of the entries and reports for which a lead asks for a verdict. */
export const listReferable = (lead: Schemas['Lead']) => [...listPassing(lead).map((c) => c.entry_id), ...listReports(lead)]

/** Makes the verdict forms of a lead's candidates and reported documents, by the id of the entry or report. */
export function createVerdicts(lead: Schemas['Lead'], searched: Searched): Record<string, VerdictForm> {
  function create(id: string) {
    const form: VerdictForm = new VerdictForm(
      (said, key, signal) => {
        const body = { receipt: lead.receipt ?? '', entry_id: id, ...said }
        return api.POST('/v1/adjudications', { params: { header: { 'Idempotency-Key': key } }, body, signal })
      },
      (taken) => void refer(form, taken),
    )
    return [id, form] as const
  }
  /** Follows a referral and sends the traveller after it. Nothing here can fail the verdict. */
  async function refer(form: VerdictForm, { id, attach_token: token }: Schemas['VerdictTaken']) {
    if (!token) return
    referrals.awaitDecision(id)
    if (form.attachment && form.attachment !== 'failed') return
    form.attachment = 'sending'
    const { sendAttachment } = await come(() => import('./attachment'))
    form.attachment = (await sendAttachment(id, token, lead, searched)) ? 'sent' : 'failed'
  }
  const people = lead.candidates.map((c) => create(c.entry_id))
  for (const [, form] of people) form.others = people.map(([, other]) => other).filter((other) => other !== form)
  return Object.fromEntries([...people, ...listReports(lead).map(create)])
}
