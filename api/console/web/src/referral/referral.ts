import { session } from '../account/session.svelte'
import type { Photo } from '../camera/photo'
import { groupByPerson, isConcealed, listPassing, listReports, listUnsettled } from '../lead/outcome'
import { VerdictForm } from '../lead/verdict.svelte'
import { api, come, type Schemas } from '../lib/api'
import { holdLead } from './skipped'
import { isDismissal } from './standing'
import { dropUnsent, keepUnsent } from './unsent'

/** What a lead was searched with. It is held apart from the form, which may show the next traveller when a referral leaves. */
export type Searched = {
  request: Schemas['MatchRequest']
  photo: Photo | null
  /** The face that was chosen among several. */
  face: Schemas['Box'] | null
  portrait: Photo | null
}

/** Gives the ids of the entries and reports for which a lead asks for a verdict. */
export const listReferable = (lead: Schemas['Lead']) =>
  [...listPassing(lead).concat(listUnsettled(lead)).map((c) => c.entry_id), ...listReports(lead)]

/** The forms of the leads that call for a referral, at the desk and in a manifest, each with its note on the device. */
const due = new Map<VerdictForm, ReturnType<typeof holdLead>>()

/** Reports whether a form is one that the screen's main button refers. */
export const isDue = (form: VerdictForm) => due.has(form) && !form.treated

function closeForm(form: VerdictForm) {
  if (form.treated) due.get(form)?.release()
  else due.get(form)?.skip()
}

/** Goes on past some forms. The supervisor is told of those that were due and got no verdict, except for the ids in takenOver. */
export function leaveForms(forms: VerdictForm[], takenOver: string[]) {
  for (const form of forms) {
    const leave = () => {
      if (takenOver.includes(form.subject!.entry_id)) due.get(form)?.release()
      closeForm(form)
      due.delete(form)
    }
    // A verdict that is on its way may yet be refused.
    if (form.sending) form.onsettled = leave
    else leave()
  }
}

session.hasUntreatedLead = () => [...due.keys()].some((form) => !form.treated && !form.sending)
// A verdict that is still on its way may end with the page. If it does arrive, the report changes nothing.
addEventListener('pagehide', () => due.forEach((_, form) => closeForm(form)))

/** Makes the form for an entry or a report. One that has joined an earlier record gives its verdict with that record's receipt. */
export function createVerdict(id: string, onDocument: boolean, receipt: string, ontaken?: VerdictForm['ontaken']): VerdictForm {
  let sent = { key: '', receipt }
  const form: VerdictForm = new VerdictForm((said, key, signal) => {
    // Each list brings a new receipt, but a request that is repeated must stay the same.
    // A receipt names a revision, so a new one serves only while that revision is on the screen.
    const renewed = form.isOutdated ? undefined : form.record?.receipt
    if (key !== sent.key) sent = { key, receipt: form.joined ? (renewed ?? sent.receipt) : receipt }
    const sameAs = form.joined ? undefined : form.siblings.find((other) => other.joined?.ticket)?.joined?.id
    const body = { receipt: sent.receipt, entry_id: id, same_as: sameAs, ...said }
    return api.POST('/v1/adjudications', { params: { header: { 'Idempotency-Key': key } }, body, signal })
  }, ontaken)
  form.subject = { entry_id: id, ...(onDocument && { document: { report_id: id } }) }
  return form
}

/** Makes the verdict forms of a lead's candidates and reported documents, by the id of the entry or report. */
export function createVerdicts(lead: Schemas['Lead'], searched: Searched): Record<string, VerdictForm> {
  const receipt = lead.receipt ?? ''
  const referable = lead.outcome === 'refer' && session.may('verdicts.give') ? listReferable(lead) : []
  function create(id: string) {
    const candidate = lead.candidates.find((c) => c.entry_id === id)
    const referral = { login: session.me?.name ?? '', at: Date.now(), query: lead.query_id, receipt, entry_id: id }
    // The next person at this device may be an officer, who must not learn of a discreet check.
    const isDiscreet = candidate?.action === 'discreet_check'
    const hold = () => due.set(form, holdLead(lead, [id], isDiscreet ? undefined : referral))
    const form: VerdictForm = createVerdict(id, listReports(lead).includes(id), receipt, (taken) => {
      dropUnsent(referral)
      closeForm(form)
      void refer(form, taken)
    })
    form.onsend = (verdict) => {
      if (!form.treated && !isDismissal(verdict) && !isDiscreet) keepUnsent(referral)
    }
    form.revision = candidate?.revision
    form.question = candidate?.person?.question
    if (referable.includes(id)) hold()
    form.onjoin = () => (form.joined ? closeForm(form) : due.has(form) && hold())
    return [id, form] as const
  }
  /** Sends the traveller after a referral. Nothing here can fail the verdict. */
  async function refer(form: VerdictForm, { id, attach_token: token, stop }: Schemas['VerdictTaken']) {
    if (!token || form.joined) return
    if (form.attachment && form.attachment !== 'failed') return
    form.attachment = 'sending'
    session.attaching++
    const { sendAttachment } = await come(() => import('./attachment'))
    form.attachment = (await sendAttachment(id, token, lead, searched, stop?.id)) ? 'sent' : 'failed'
    session.attaching--
  }
  const forms = Object.fromEntries([...lead.candidates.map((c) => c.entry_id), ...listReports(lead)].map(create))
  const persons = groupByPerson(lead.candidates.filter((c) => !isConcealed(c)))
  for (const person of persons) {
    const own = person.map((c) => forms[c.entry_id]!)
    for (const form of own) {
      form.linked = own.filter((other) => other !== form)
      form.others = persons.filter((other) => other !== person).map(([first]) => forms[first.entry_id]!)
      form.hasPhoto = person.some((c) => c.faces.length)
      form.refersOnly = !session.may('verdicts.decide') && person.some((c) => c.cleared?.in_doubt)
    }
  }
  for (const form of Object.values(forms)) form.siblings = Object.values(forms)
  return forms
}
