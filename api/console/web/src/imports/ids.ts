const hash = async (bytes: BufferSource) => new Uint8Array(await crypto.subtle.digest('SHA-256', bytes))
const hashText = (text: string) => hash(new TextEncoder().encode(text))
const toHex = (bytes: Uint8Array) => [...bytes].map((byte) => byte.toString(16).padStart(2, '0')).join('')

/** Names a batch after the day and the file. Each sheet is a batch of its own, because the sheets' lines have the same numbers. */
export async function nameBatch(kind: string, file: Blob, sheet: string): Promise<string> {
  const ofFile = toHex(await hash(await file.arrayBuffer()))
  const digest = sheet ? toHex(await hashText(`${ofFile}/${sheet}`)) : ofFile
  return `${kind}-${new Date().toISOString().slice(0, 10)}-${digest.slice(0, 8)}`
}

/**
 * Derives a record's id from its batch and line, so that a line that is sent twice is written once. A withdrawn record
 * keeps its id, so `withdrawals` counts the earlier records of this line.
 */
export async function deriveId(country: string, batch: string, line: number, withdrawals = 0): Promise<string> {
  const uuid = (await hashText(`vigie console/${batch}/${line}${withdrawals ? `/${withdrawals}` : ''}`)).slice(0, 16)
  uuid[6] = (uuid[6]! & 0x0f) | 0x70
  uuid[8] = (uuid[8]! & 0x3f) | 0x80
  return `${country}-${toHex(uuid).replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-')}`
}
