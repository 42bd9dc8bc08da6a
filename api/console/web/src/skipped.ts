import { answer, api, Refused, type Schemas } from './api'
import { session } from './session.svelte'

// The outbox of leads and questions that were left open. A report stays on the device until the node has taken it, so that it
// outlives the page. It holds a receipt and at most an entry's id, and nothing of the traveller.

/** How long one try may take, and the pause between tries, in milliseconds. */
const timeout = 8000
const pause = 5000
/** The statuses of refusals that no later try can change. */
const final = [400, 413, 422]
const underWay = new Map<string, Promise<void>>()

/** Reports a skipped lead. Only the account that searched can send the report. */
export function reportSkip(account: string, skip: Schemas['SkipInput']) {
  localStorage.setItem(`skip:${account}:${crypto.randomUUID()}`, JSON.stringify(skip))
  // If a change of account is what drops the lead, the session must name the new account first.
  queueMicrotask(flushSkips)
}

/** The question that is open at the desk. */
let question: { account: string; receipt: string } | null = null

/** Notes a lead's question, if it has one, in place of the one before. */
export function noteQuestion({ question_receipt: receipt }: Schemas['Lead']) {
  question = receipt && session.me && session.may('verdicts.give') ? { account: session.me.id, receipt } : null
}

/** Reports the open question as skipped, if there is one. */
export function skipQuestion() {
  if (question) reportSkip(question.account, { receipt: question.receipt })
  question = null
}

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
setInterval(flushSkips, pause)
session.beforeLeaving = flushSkips
