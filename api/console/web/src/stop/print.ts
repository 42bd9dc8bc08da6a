import { decodePhoto } from './attachment.svelte'

const onlyThePage = `
  #printed { display: none }
  @media print {
    html, body { display: block; margin: 0; padding: 0; background: #fff !important; color-scheme: light !important }
    body > :not(#printed) { display: none !important }
    #printed { all: initial; display: block }
  }`

function makeSheet(css: string) {
  const sheet = new CSSStyleSheet()
  sheet.replaceSync(css)
  return sheet
}

/**
 * Prints a page that the node made, in place of the console. The page stays until the signal aborts, because tablets
 * print after `print` has returned.
 *
 * A tab of its own would stay readable while the console is locked. Here the console's policy applies, which allows
 * no inline style and no data address, so the style becomes a constructed sheet and the photos become blobs.
 */
export async function printPage(html: string, signal: AbortSignal) {
  if (signal.aborted) return
  const styles = /<style>([^]*?)<\/style>/g
  const sheet = makeSheet([...html.matchAll(styles)].map((found) => found[1]).join('\n'))
  const page = new DOMParser().parseFromString(html.replace(styles, ''), 'text/html')
  const photos = [...page.images]
  for (const photo of photos) photo.src = URL.createObjectURL(decodePhoto(photo.src.slice(photo.src.indexOf(',') + 1)))

  const host = document.body.appendChild(document.createElement('div'))
  host.id = 'printed'
  const root = host.attachShadow({ mode: 'open' })
  root.adoptedStyleSheets = [sheet]
  root.append(page.documentElement)
  // The size of the paper counts only outside the shadow tree.
  const paper = makeSheet(onlyThePage + [...sheet.cssRules].filter((rule) => rule instanceof CSSPageRule).map((r) => r.cssText).join(''))
  document.adoptedStyleSheets = [...document.adoptedStyleSheets, paper]
  signal.addEventListener('abort', () => {
    host.remove()
    document.adoptedStyleSheets = document.adoptedStyleSheets.filter((other) => other !== paper)
    for (const photo of photos) URL.revokeObjectURL(photo.src)
  })
  await Promise.all(photos.map((photo) => photo.decode()))
  if (!signal.aborted) print()
}
