import createClient from 'openapi-fetch'
import type { components, paths } from '../schema'

export type Schemas = components['schemas']

/** The REST interface of the node that served this page. */
export const api = createClient<paths>({ baseUrl: location.origin, credentials: 'same-origin', cache: 'no-store' })

/** Control characters but tabs and line breaks, and the characters that reorder text. */
const controls = /[^\P{Cc}\t\n\r]|[\u202a-\u202e\u2066-\u2069]/gu

/** Parses an answer of the node. What older releases stored, or partners sent, may hold characters that reorder what is shown. */
export function parseAnswer<T>(json: string): T {
  return JSON.parse(json, (_, value: unknown) => (typeof value === 'string' ? value.replace(controls, '\ufffd') : value)) as T
}

api.use({
  onResponse({ response, schemaPath, options }) {
    // Files are saved as they come, and the lines of a list file go back to the node as they are, so that it refuses them.
    if (options.parseAs !== 'json' || schemaPath === '/v1/imports/read' || !response.ok) return
    if (!response.headers.get('Content-Type')?.startsWith('application/json')) return
    return response.text().then((json) => new Response(JSON.stringify(parseAnswer(json)), response))
  },
})

/** The node refused a request, and says why. */
export class Refused extends Error {
  constructor(readonly problem: Schemas['Problem'], readonly retryAfter: number) {
    super(problem.code)
  }
}

/** No answer came: the link or the node is down. */
export class Unreachable extends Error {}

/** What passes by itself within seconds: the nodes choose a leader, or have much to do. */
const passing = ['no_leader', 'overloaded', 'timeout', 'outcome_unknown', 'index_not_reached']
const passes = (e: unknown) => e instanceof Refused && passing.includes(e.problem.code)
const tries = 3
const pause = 2000

/** Asks again while the node says that it will soon be able to, or if lost when no answer came; only for what may be done twice. */
export async function patiently<T>(send: () => Promise<Answer<T>>, lost = false): Promise<T> {
  for (let left = tries; ; ) {
    try {
      return await answer(send())
    } catch (e) {
      if (!--left || !(passes(e) || (lost && e instanceof Unreachable))) throw e
    }
    await new Promise((ok) => setTimeout(ok, pause))
  }
}

/** Loads what nothing goes on without, until it is here: a tablet that changes networks loses what it was loading. */
export async function come<T>(load: () => Promise<T>): Promise<T> {
  for (;;) {
    try {
      return await load()
    } catch {
      await new Promise((ok) => setTimeout(ok, pause))
    }
  }
}

/** Gives a signal that aborts with the given one, or after so many milliseconds. Chrome has AbortSignal.any only from version 116. */
export function withTimeout(signal: AbortSignal, timeout: number): AbortSignal {
  const either = new AbortController()
  for (const source of [signal, AbortSignal.timeout(timeout)]) {
    if (source.aborted) either.abort(source.reason)
    source.addEventListener('abort', () => either.abort(source.reason), { signal: either.signal })
  }
  return either.signal
}

export type Answer<T> = { data?: T; error?: unknown; response: Response }

/** Gives the answer's value; throws Refused or Unreachable. */
export async function answer<T>(call: Promise<Answer<T>>): Promise<T> {
  let got: Answer<T>
  try {
    got = await call
  } catch {
    throw new Unreachable()
  }
  if (got.response.ok) return got.data as T
  const problem = got.error as Schemas['Problem'] | undefined
  // Without a problem it is not the node that answered but something before it.
  if (!problem?.code || problem.code === 'not_ready') throw new Unreachable()
  throw new Refused(problem, Number(got.response.headers.get('Retry-After') ?? 0))
}
