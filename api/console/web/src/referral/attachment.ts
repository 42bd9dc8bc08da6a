import { base64, jpeg, type Photo } from '../camera/photo'
import { answer, api, Refused, type Schemas, session } from '../shell/kit'
import { findPresented } from '../stop/presented.svelte'
import type { Searched } from './referral'

/** An attached photo is for a person's eye, and may have to cross a satellite link. */
const longestSide = 800
const quality = 0.8
/** How long one try may take, and the pauses between tries, in milliseconds. */
const patience = 90_000
const pauses = [2000, 5000, 15_000, 30_000, 60_000, 120_000]

/** Encodes a photo. Where a face was chosen among several, the others are cut away. */
export async function encodePhoto(photo: Photo, face: Schemas['Box'] | null): Promise<string> {
  if (photo.needsDetail && !face) return base64(photo)
  let bytes = photo.bytes
  if (face) {
    const margin = (face.right - face.left) * 0.4
    const [left, top] = [Math.max(0, face.left - margin), Math.max(0, face.top - margin)]
    const [right, bottom] = [Math.min(photo.width, face.right + margin), Math.min(photo.height, face.bottom + margin)]
    const canvas = new OffscreenCanvas(Math.round(right - left), Math.round(bottom - top))
    canvas.getContext('2d')?.drawImage(await createImageBitmap(bytes), -left, -top)
    bytes = await canvas.convertToBlob()
  }
  return base64({ ...photo, ...(await jpeg(bytes, longestSide, quality)) })
}

/** Joins what the document's lines say with what was typed, which counts first as in the search. */
async function describeTraveller({ mrz }: Schemas['Lead'], { request, photo, face, portrait }: Searched): Promise<Schemas['Traveller']> {
  const printedName = [mrz?.surname, mrz?.given].filter(Boolean).join(' ')
  const documents = [mrz, ...(request.documents ?? [])]
  return {
    names: [printedName, ...(request.names ?? []).map((name) => name.full)].filter(Boolean),
    birth: request.birth?.date ?? mrz?.birth?.date,
    birth_place: request.birth?.place,
    sex: request.sex ?? mrz?.sex,
    nationality: request.nationality ?? mrz?.nationality,
    parents: request.parents,
    from_document: request.from_document,
    documents: documents.flatMap((d) => (d?.number ? [{ number: d.number, issuer: d.issuer }] : [])),
    photos: [
      ...(photo ? [{ image: await encodePhoto(photo, face) }] : []),
      ...(portrait ? [{ image: await encodePhoto(portrait, null), of_document: true }] : []),
    ],
  }
}

/** Whether another try may succeed: the link was lost, or the node was busy or did not know the session yet. */
const mayPass = (e: unknown) =>
  !(e instanceof Refused) || ['unauthenticated', 'overloaded', 'timeout', 'index_not_reached', 'request_timeout'].includes(e.problem.code)

/** Sends the traveller of a referral, and tells whether the node took it. Gives up when somebody else signs in. */
export async function sendAttachment(record: string, token: string, lead: Schemas['Lead'], searched: Searched, stop = record) {
  const sender = session.me?.id
  for (const pause of [0, ...pauses]) {
    if (pause) await new Promise((ok) => setTimeout(ok, pause))
    if (session.me?.id !== sender) break
    try {
      const body = { token, traveller: await describeTraveller(lead, searched) }
      if (session.me?.id === sender) findPresented(stop).remember(body.traveller)
      const params = { path: { adjudication: record } }
      await answer(api.PUT('/v1/adjudications/{adjudication}/attachment', { params, body, signal: AbortSignal.timeout(patience) }))
      return true
    } catch (e) {
      if (!mayPass(e)) break
    }
  }
  return false
}
