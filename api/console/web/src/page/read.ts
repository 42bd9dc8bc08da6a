import { base64, decodeJpeg, jpeg, type Photo, unlabelled } from '../camera/photo'
import { answer, api, type Schemas } from '../lib/api'

/** What the node read in a picture of a data page, or in a chip's files. */
export type DocumentReading = {
  /** The lines as one text; empty for a chip's portrait alone. */
  zone: string
  doubts: Schemas['MrzDoubt'][]
  otherReadings: string[][]
  portrait: Photo | null
  /** Whether the reading can be searched without a look at the document. */
  clean: boolean
  /** For a chip: its DG1 in base64, and the notice that its signature is not verified. */
  chip?: { dg1?: string; notice: Schemas['Advice'] }
}

/** The files are neither one picture nor the data groups of one chip. */
export class WrongFiles extends Error {}

/** The longest side that is sent. Characters need more pixels than a face does. */
const longest = 1920
const quality = 0.85
const patience = 90_000
/** The first byte of each data group (ICAO Doc 9303-10). */
const tags = { dg1: 0x61, dg2: 0x75 }

/** Has the node read a picture of a data page. */
export async function readPicture(from: Blob | HTMLVideoElement): Promise<DocumentReading> {
  const form = new FormData()
  form.append('photo', await preparePicture(from))
  const scan = await answer(api.POST('/v1/mrz/scan', {
    body: form as never, bodySerializer: (f) => f as unknown as FormData, signal: AbortSignal.timeout(patience),
  }))
  return {
    zone: scan.lines.join('\n'), doubts: scan.doubts, otherReadings: scan.other_readings, clean: scan.consistent,
    portrait: await decodePortrait(scan.portrait),
  }
}

/** Shrinks a picture. A file that the browser cannot open goes as it is, since the node may read it. */
async function preparePicture(from: Blob | HTMLVideoElement): Promise<Blob> {
  try {
    return (await jpeg(from, longest, quality)).bytes
  } catch (e) {
    if (from instanceof Blob) return unlabelled(from)
    throw e
  }
}

/** Has the node read one picture, or the data groups among a chip's files. */
export async function readFiles(files: File[]): Promise<DocumentReading> {
  const firstBytes = await Promise.all(files.map(async (file) => new Uint8Array(await file.slice(0, 1).arrayBuffer())[0]))
  const findGroup = (tag: number) => files.filter((_, i) => firstBytes[i] === tag)
  const [dg1, dg2] = [findGroup(tags.dg1), findGroup(tags.dg2)]
  const groups = dg1.length + dg2.length
  if (!groups && files.length === 1) return readPicture(files[0]!)
  if (!groups || dg1.length > 1 || dg2.length > 1) throw new WrongFiles()
  const body = { ...(dg1[0] && { dg1: await base64({ bytes: dg1[0] }) }), ...(dg2[0] && { dg2: await base64({ bytes: dg2[0] }) }) }
  const read = await answer(api.POST('/v1/chip', { body, signal: AbortSignal.timeout(patience) }))
  return {
    zone: read.lines?.join('\n') ?? '', doubts: [], otherReadings: [], clean: Boolean(read.lines),
    portrait: await decodePortrait(read.portrait), chip: { dg1: body.dg1, notice: read.chip.advice },
  }
}

async function decodePortrait(encoded: string | undefined): Promise<Photo | null> {
  if (!encoded) return null
  const portrait = await decodeJpeg(encoded)
  return { ...portrait, url: URL.createObjectURL(portrait.bytes), took: 0 }
}

/** Gives the reading after the officer has said which character the document shows at a doubt. */
export function settleDoubt(reading: DocumentReading, doubt: Schemas['MrzDoubt'], character: string): DocumentReading {
  const put = (lines: string[]) =>
    lines.map((line, i) => (i === doubt.line ? line.slice(0, doubt.position) + character + line.slice(doubt.position + 1) : line))
  const zone = put(reading.zone.split('\n')).join('\n')
  const otherReadings = reading.otherReadings.map(put).filter((lines) => lines.join('\n') !== zone)
  return { ...reading, zone, otherReadings, doubts: reading.doubts.filter((d) => d !== doubt) }
}
