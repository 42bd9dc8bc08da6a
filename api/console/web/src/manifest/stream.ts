import { answer, api, parseAnswer, type Schemas, Unreachable } from '../lib/api'

/** Sends a manifest and yields the parts of the answer as they come. It throws Refused or Unreachable. */
export async function* streamParts(request: Schemas['ManifestRequest'], signal: AbortSignal): AsyncGenerator<Schemas['ManifestResult']> {
  const body = await answer(api.POST('/v1/match/manifest', { body: { ...request, stream: true }, parseAs: 'stream', signal }))
  if (!body) throw new Unreachable()
  const reader = body.pipeThrough(new TextDecoderStream()).getReader()
  let unfinished = ''
  for (;;) {
    const chunk = await reader.read().catch(() => Promise.reject(new Unreachable()))
    if (chunk.done) return
    const lines = (unfinished + chunk.value).split('\n')
    unfinished = lines.pop() ?? ''
    for (const line of lines) if (line.startsWith('data: ')) yield parseAnswer(line.slice('data: '.length))
  }
}
