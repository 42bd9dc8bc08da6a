import { answer, type Schemas } from '../../lib/api'

/** Waits for a file for a court, and reads what the node says that it lacks. */
export async function receiveCourtFile(call: Parameters<typeof answer>[0]): Promise<{ file: Blob; gaps: Schemas['AuditGap'][] }> {
  const file = (await answer(call)) as Blob
  const { response } = await call
  const pairs = new URLSearchParams(response.headers.get('X-Vigie-Incomplete') ?? '')
  return { file, gaps: [...pairs].map(([reason, node]) => ({ reason, node })) }
}
