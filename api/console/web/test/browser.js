// Debian's Chromium with a camera that shows a photo, and pages that notice what no
// page of the console may do.
import assert from 'node:assert/strict'
import { createHash, X509Certificate } from 'node:crypto'
import { once } from 'node:events'
import { readFile, writeFile } from 'node:fs/promises'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { connect } from 'node:tls'
import { chromium } from 'playwright-core'
import { patience } from './cluster.js'

const axe = await readFile(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8')
/** The folder for screenshots. Without VIGIE_SHOTS none is taken. */
const shots = process.env.VIGIE_SHOTS
/** VIGIE_LATENCY_MS delays every request, which exposes a test that reads a page before it is ready. */
const latency = Number(process.env.VIGIE_LATENCY_MS ?? 0)
/** The headless shell renders as the whole browser does, and spares each page the cost of a window. */
export const program = process.env.CHROMIUM ?? '/usr/bin/chromium-headless-shell'
export const sizes = { phone: { width: 390, height: 844 }, tablet: { width: 800, height: 1280 }, desktop: { width: 1280, height: 800 } }

/** The keys in the chain of certificates of a node, as the browser wants those that it is to trust. */
async function keys(url) {
  const { hostname, port } = new URL(url)
  const link = connect({ host: hostname, port, rejectUnauthorized: false })
  await once(link, 'secureConnect')
  const found = new Set()
  for (let c = link.getPeerCertificate(true); c?.raw && !found.has(digest(c)); c = c.issuerCertificate) found.add(digest(c))
  link.destroy()
  return [...found].join()
}
const digest = (c) => createHash('sha256').update(new X509Certificate(c.raw).publicKey.export({ type: 'spki', format: 'der' })).digest('base64')

/** Starts the browser; its camera films the photo. It trusts the node at url as a tablet does that has the cluster's ca.pem. */
export async function browse(photo, dir, url) {
  const film = join(dir, 'camera.mjpeg')
  const frame = await readFile(photo)
  await writeFile(film, Buffer.concat(Array(4).fill(frame)))
  return chromium.launch({
    executablePath: program,
    args: ['--no-sandbox', ...(url ? [`--ignore-certificate-errors-spki-list=${await keys(url)}`] : []), '--disable-gpu', '--no-first-run', '--disable-background-networking', '--disable-component-update', '--disable-sync',
      '--use-fake-ui-for-media-stream', '--use-fake-device-for-media-stream', `--use-file-for-fake-video-capture=${film}`],
  })
}

/** Opens a page, again when the machine's network changed meanwhile, as the browser does when nobody drives it. */
async function open(page, url, how) {
  for (;;) {
    try {
      return await page.goto(url, how)
    } catch (e) {
      if (!e.message.includes('ERR_NETWORK_CHANGED')) throw e
    }
  }
}

async function delayRequest(route) {
  await sleep(latency)
  await route.fallback()
}

/** A tablet of its own: a page, and what it did wrong; first is done before the page is opened, which is not waited for then. */
export async function tablet(browser, url, { clock, first, ...options } = {}) {
  const context = await browser.newContext({ locale: 'fr-SN', viewport: sizes.phone, hasTouch: true, ignoreHTTPSErrors: true, serviceWorkers: 'block', permissions: ['camera'], ...options })
  if (latency) await context.route('**/*', delayRequest)
  const page = await context.newPage()
  page.setDefaultTimeout(patience)
  const wrong = []
  let matches = 0
  page.on('request', (r) => {
    if (!r.url().startsWith(new URL(url).origin) && !r.url().startsWith('blob:')) wrong.push(`request to ${new URL(r.url()).host}`)
  })
  page.on('response', (r) => {
    if (r.url().endsWith('/v1/match') && r.ok()) matches++
    const sent = r.headers()
    if (new URL(r.url()).pathname.startsWith('/v1/') && sent['cache-control'] !== 'no-store') wrong.push(`${r.url()} may be kept on the device`)
    if (/\.(js|css)$/.test(r.url()) && !((sent['content-encoding'] || sent['content-length'] < 1024) && /immutable/.test(sent['cache-control']))) wrong.push(`${r.url()} is sent whole or each time`)
  })
  page.on('pageerror', (e) => wrong.push(String(e)))
  page.on('console', (m) => {
    if (/Content Security Policy|Refused to/i.test(m.text())) wrong.push(m.text())
  })
  if (clock) await page.clock.install()
  await first?.(page)
  await open(page, url, { waitUntil: first ? 'commit' : 'load' })
  return { page, context, wrong, matches: () => matches }
}

/** Fails on any rule of WCAG 2.2 AA that axe can check, and on small touch targets. */
export async function accessible(page, where) {
  // A screen has no heading until its scripts and its record have arrived. One that never gets any fails here.
  await page.locator('h1:visible').first().waitFor()
  // As a function of the driver's own world: the page's policy allows no inline script.
  if (!(await page.evaluate(() => 'axe' in globalThis))) await page.evaluate(axe)
  // A card that is still being faded in has too little contrast for a moment.
  await page.evaluate(() => Promise.allSettled(document.getAnimations().filter((a) => a.effect.getComputedTiming().endTime < Infinity).map((a) => a.finished)))
  // What a bar covers can be scrolled out from beneath it.
  const stick = (position) => page.evaluate((position) => {
    for (const bar of document.querySelectorAll('.bar, .go, .docked, .stick, dialog .does')) bar.style.position = position
  }, position)
  await stick('static')
  const found = await page.evaluate(async () => {
    // Every rule runs; resultTypes only spares axe describing the elements that pass.
    const runOnly = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice']
    const { violations } = await globalThis.axe.run(document, { runOnly, resultTypes: ['violations'] })
    return violations.map((v) => `${v.id}: ${v.nodes.map((n) => n.target + ' ' + n.failureSummary).join('; ')}`)
  })
  await stick('')
  assert.deepEqual(found, [], where)
  const small = await page.evaluate(() => {
    // With a mouse on a wide screen, the frame and the office are denser. The border's screens are not.
    const hasMouse = matchMedia('(pointer: fine) and (min-width: 75rem)').matches
    const findLeast = (e) => (hasMouse && e.closest(':root.dense, nav.long, [role=search]') ? 32 : 44)
    return [...document.querySelectorAll('button, a[href], input:not(.unseen), select, textarea, summary, .button')]
      .filter((e) => e.checkVisibility() && !e.matches('.skip, [type=checkbox], dd a, section a'))
      .map((e) => [e, e.getBoundingClientRect()])
      .filter(([e, r]) => Math.min(r.width, r.height) < findLeast(e))
      .map(([e, r]) => `${e.outerHTML.slice(0, 80)} ${r.width}x${r.height}`)
  })
  assert.deepEqual(small, [], `${where}: targets that are too small`)
}

/** Fails where the smallest tablets would have to move a page sideways. */
export async function fits(page, where) {
  const before = page.viewportSize()
  for (const width of [360, 600]) {
    await page.setViewportSize({ width, height: 640 })
    const over = await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth ? [] : [...document.body.querySelectorAll('*')]
      .filter((e) => e.getBoundingClientRect().right > innerWidth).map((e) => `${e.cloneNode().outerHTML.slice(0, 80)} ends at ${Math.round(e.getBoundingClientRect().right)}`))
    assert.deepEqual(over, [], `${where} is too wide for ${width} px`)
  }
  await page.setViewportSize(before)
}

/**
 * Blurs every photo, thumbnail and camera preview, and returns a function that undoes it. The portraits show real people,
 * whom no screenshot may present as suspects. The radius grows with the picture, so that an enlarged face is hidden as well.
 */
async function blurFaces(page) {
  const undo = await page.evaluateHandle(() => {
    // The page's policy allows no inline style, but it allows a constructed sheet. The sheet covers pictures that come late.
    const pictures = 'img:not([src$=".svg"], [data-drawn]), video, canvas'
    const sheet = new CSSStyleSheet()
    sheet.replaceSync(`${pictures} { filter: blur(40px); clip-path: inset(0) }`)
    document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet]
    const blurs = [...document.querySelectorAll(pictures)].filter((picture) => picture.clientHeight > 0).map((picture) => {
      const radius = Math.max(6, picture.clientWidth / 12, picture.clientHeight / 12)
      return picture.animate({ filter: `blur(${radius}px)` }, { fill: 'forwards' })
    })
    return () => {
      document.adoptedStyleSheets = document.adoptedStyleSheets.filter((other) => other !== sheet)
      for (const blur of blurs) blur.cancel()
    }
  })
  return () => undo.evaluate((run) => run())
}

/** Saves a screenshot of the page, or of options.element, with all real faces blurred. It does nothing without VIGIE_SHOTS. */
export async function shot(page, name, { element = page, ...options } = {}) {
  if (!shots) return
  if (options.fullPage) await page.evaluate(() => scrollTo(0, 0)) // the bar sticks to the window
  const unblur = await blurFaces(page)
  await element.screenshot({ path: join(shots, `${name}.${options.type ?? 'png'}`), ...options })
  await unblur()
}

/** Lists the keys of what the device keeps. The mark of a thin link is left out, since a busy machine looks like one. */
export const listKeptKeys = (page) => page.evaluate(() => Object.keys(localStorage).filter((key) => key !== 'thin').sort())

export const press = (page, name) => page.getByRole('button', { name, exact: true }).click()
/** Opens a screen of the console by its address, without loading the page anew. */
export const visit = (page, at) => page.evaluate((at) => (location.hash = `#/${at}`), at)
