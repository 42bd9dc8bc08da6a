import { session } from '../account/session.svelte'
import { answer, api, Refused, type Schemas } from '../lib/api'
import { keepUnsent, type UnsentReferral } from './unsent'

// The outbox of leads and questions that were left open. A report stays on the device until the node has taken it, so that it
// outlives the page. It holds a receipt and at most entries' ids, and nothing of the traveller.

/** How long one try may take, and the pause between tries, in milliseconds. */
const timeout = 8000
const pause = 5000
/** The statuses of refusals that no later try can change. */
const final = [400, 413, 422]
const underWay = new Map<string, Promise<void>>()

/** Reports a skipped lead. Only the account that searched can send the report. */
function reportSkip(account: string, skip: Schemas['SkipInput']) {
  localStorage.setItem(`skip:${account}:${crypto.randomUUID()}`, JSON.stringify(skip))
  // If a change of account is what drops the lead, the session must name the new account first.
  queueMicrotask(flushSkips)
}

/** What the device holds of a lead that is on a screen. */
type OpenLead = { account: string; skip: Schemas['SkipInput']; referral?: UnsentReferral }

/** The name of a lock that this page holds for as long as it lives. The keys of its open leads begin with it. */
const page = `open:${Math.random()}`
void navigator.locks?.request(page, () => new Promise(() => {}))

/**
 * Notes on the device that a lead's entries, or else its question, are open: a page that is killed has no time to report them.
 * The next page offers to send referral. Only the first call of skip or release counts.
 */
export function holdLead(lead: Schemas['Lead'], entries: string[], referral?: UnsentReferral) {
  const key = `${page}:${Math.random()}`
  const account = session.me?.id ?? ''
  const skip = entries.length ? { receipt: lead.receipt ?? '', entry_ids: entries } : { receipt: lead.question_receipt ?? '' }
  let isOpen = Boolean(skip.receipt) && session.may('verdicts.give')
  try {
    if (isOpen) localStorage.setItem(key, JSON.stringify({ account, skip, referral } satisfies OpenLead))
  } catch {
    // A full device must not keep the lead from the screen.
  }
  function close(isSkipped: boolean) {
    localStorage.removeItem(key)
    if (isOpen && isSkipped) reportSkip(account, skip)
    isOpen = false
  }
  return { skip: () => close(true), release: () => close(false) }
}

/** Reports the leads of pages that were killed. */
async function recoverLeads() {
  const keys = Object.keys(localStorage).filter((key) => key.startsWith('open:') && !key.startsWith(page))
  if (!keys.length) return
  const { held = [] } = await navigator.locks.query()
  for (const key of keys) {
    const stored = localStorage.getItem(key)
    if (!stored || held.some(({ name }) => key.startsWith(`${name}:`))) continue
    const { account, skip, referral } = JSON.parse(stored) as OpenLead
    reportSkip(account, skip)
    if (referral) keepUnsent(referral)
    localStorage.removeItem(key)
  }
}

/** Settles once this page has taken over what killed pages left. */
export const recovered = recoverLeads().catch(() => {})

/** The question that is open at the desk. */
let question: ReturnType<typeof holdLead> | undefined

/** Notes a lead's question, if it has one, in place of the one before. */
export function noteQuestion(lead: Schemas['Lead']) {
  question?.release()
  question = holdLead(lead, [])
}

/** Reports the open question as skipped, if there is one. */
export const skipQuestion = () => question?.skip()

async function sendSkip(key: string) {
  try {
    const body = JSON.parse(localStorage.getItem(key) ?? '{}') as Schemas['SkipInput']
    await answer(api.POST('/v1/skipped-leads', { body, keepalive: true, signal: AbortSignal.timeout(timeout) }))
  } catch (e) {
    if (!(e instanceof Refused && final.includes(e.problem.status))) return
  }
  localStorage.removeItem(key)
}

async function flushSkips() {
  if (session.phase !== 'in' && session.phase !== 'locked') return
  for (const key of Object.keys(localStorage)) {
    if (!key.startsWith(`skip:${session.me?.id}:`) || underWay.has(key)) continue
    underWay.set(key, sendSkip(key).finally(() => underWay.delete(key)))
  }
  await Promise.all(underWay.values())
}

addEventListener('pagehide', skipQuestion)
setInterval(() => recoverLeads().finally(flushSkips), pause)
session.beforeLeaving = flushSkips
