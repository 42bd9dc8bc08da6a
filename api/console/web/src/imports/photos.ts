/** The chosen photos by their paths. A photo is loaded only when its line is sent. */
export type PhotoFiles = ReadonlyMap<string, () => Promise<Blob>>

/** The size of the largest file that is unpacked from a zip. */
const maxUnpackedBytes = 64 << 20
/** The bytes 0x80 to 0x9f in code page 850, in which Windows writes the names in a zip. */
const windowsLetters = 'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø£Ø×ƒ'

export const noPhotos: PhotoFiles = new Map()

/** Adds the chosen files, and the files within each zip, to the earlier ones. It rejects when a zip is damaged. */
export async function openPhotos(files: File[], earlier: PhotoFiles): Promise<PhotoFiles> {
  const photos = new Map(earlier)
  for (const file of files) {
    if (/\.zip$/i.test(file.name)) for (const [path, load] of await openZip(file)) photos.set(path, load)
    else photos.set(file.webkitRelativePath || file.name, async () => file)
  }
  return photos
}

async function openZip(file: File): Promise<PhotoFiles> {
  const { unzipSync } = await import('fflate')
  const zip = new Uint8Array(await file.arrayBuffer())
  const names: string[] = []
  unzipSync(zip, {
    filter({ name }) {
      if (!name.endsWith('/')) names.push(name)
      return false
    },
  })
  async function unpack(name: string) {
    const bytes = unzipSync(zip, { filter: (entry) => entry.name === name && entry.originalSize <= maxUnpackedBytes })[name]
    if (!bytes) throw new Error('the photo is too large to unpack')
    return new Blob([bytes as Uint8Array<ArrayBuffer>])
  }
  return new Map(names.map((name) => [repairName(name), () => unpack(name)]))
}

/** Restores the accents of a name whose zip does not declare its encoding. The library reads such a name byte by byte. */
function repairName(name: string): string {
  if (/[\u0100-\uffff]/.test(name)) return name
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(Uint8Array.from(name, (letter) => letter.charCodeAt(0)))
  } catch {
    return name.replace(/[\x80-\x9f]/g, (letter) => windowsLetters[letter.charCodeAt(0) - 0x80]!)
  }
}
