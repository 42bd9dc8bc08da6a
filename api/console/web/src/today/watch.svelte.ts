// The state of the country, for the frame and for Today. None of these reads stands in the log, so they can be repeated often.
import { api, type Schemas, session } from '../shell/kit'
import { makeSource, readSources, type Source } from './source'

const local = { query: { consistency: 'local' as const } }

export const cluster = makeSource<Schemas['ClusterStatus']>((signal) => api.GET('/v1/cluster', { signal }))
export const edgePosts = makeSource<Schemas['EdgePostList']>((signal) => api.GET('/v1/edge-posts', { params: local, signal }))

/** The sources that the reader may ask. Without `isWhole`, only those that the frame needs. An edge post knows nothing of the others. */
export function listSources(isWhole: boolean): Source<unknown>[] {
  const isHome = !!cluster.value && !cluster.value.data.home
  return isHome && isWhole && session.may('cluster.manage') ? [cluster, edgePosts] : [cluster]
}

export async function readCountry(isWhole: boolean): Promise<void> {
  if (!cluster.value) await cluster.look()
  else readSources([cluster])
  if (session.me) readSources(listSources(isWhole).slice(1))
}

session.onwipe.add(() => {
  for (const source of [cluster, edgePosts]) source.forget()
})
