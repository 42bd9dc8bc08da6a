// A courier's file may be longer than one request. docs/feed-format.md, section 11, has its layout.

type Bytes = Uint8Array<ArrayBuffer>

const magic = new TextEncoder().encode('VIGIEFC\x01')
const types = { key: 2, frame: 6, frameProof: 7, table: 9, bucket: 10, held: 12 }
/** A part begins with its type and its length. The last part holds the SHA-256 of all before it. */
const headBytes = 5
const endHead = new Uint8Array([0, 0, 0, 0, 32])
const endBytes = headBytes + 32
/** The first piece is short, so that a file which is refused is refused soon. */
const firstPieceBytes = 256 << 10
const pieceBytes = 2 << 20

const digest = async (bytes: BufferSource): Promise<Bytes> => new Uint8Array(await crypto.subtle.digest('SHA-256', bytes))

/** Returns the parts of a file with their heads, or null if it is damaged or is no courier's file. */
async function readParts(file: Blob): Promise<Bytes[] | null> {
  const bytes = new Uint8Array(await file.arrayBuffer())
  const end = bytes.length - endBytes
  if (end <= magic.length || magic.some((byte, i) => byte !== bytes[i])) return null
  const sum = await digest(bytes.subarray(0, end))
  if (sum.some((byte, i) => byte !== bytes[end + headBytes + i])) return null
  const view = new DataView(bytes.buffer)
  const parts: Bytes[] = []
  let at = magic.length
  while (at < end) {
    const next = at + headBytes + view.getUint32(at + 1)
    parts.push(bytes.subarray(at, next))
    at = next
  }
  return at === end ? parts : null
}

/** Groups parts into pieces. A frame stays with its proof, buckets with their table, and what is given back with its key. */
function groupParts(parts: Bytes[]): Bytes[][] {
  const pieces: Bytes[][] = []
  let piece: Bytes[] = []
  let size = 0
  for (const part of parts) {
    const type = part[0] ?? 0
    const room = pieces.length ? pieceBytes : firstPieceBytes
    const isFull = type >= types.frame && type !== types.frameProof && size + part.length > room
    if (isFull || type === types.held) {
      pieces.push(piece)
      const needed = { [types.bucket]: types.table, [types.held]: types.key }[type]
      piece = parts.filter((other) => other[0] === needed)
      size = 0
    }
    piece.push(part)
    size += part.length
  }
  return [...pieces, piece]
}

/** Cuts a courier's file into files that each fit into a request. It returns null for a damaged file. */
export async function splitFile(file: Blob): Promise<Blob[] | null> {
  const parts = await readParts(file)
  if (!parts) return null
  const files: Blob[] = []
  for (const piece of groupParts(parts)) {
    const body = new Blob([magic, ...piece])
    files.push(new Blob([body, endHead, await digest(await body.arrayBuffer())]))
  }
  return files
}
