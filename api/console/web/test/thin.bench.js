// Times a scan with a face on a slow tablet and two thin links. See `make bench-thin-link`.
import assert from 'node:assert/strict'
import { writeFile } from 'node:fs/promises'
import { cpus, loadavg } from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import { enrol, listLondoners, openPost } from './bench.js'
import { binary } from './cluster.js'
import { drawScene, readPortrait, readScene } from './scene.js'
import { passports } from './wedge.js'
import { fr, world } from './world.js'

const [faces] = process.argv.slice(2)
const slowdown = 6
const makeLink = (down, up) => ({ offline: false, latency: 400, downloadThroughput: down * 125, uploadThroughput: up * 125 })
const links = { '400 kbit/s': makeLink(400, 400), '50/30 kbit/s': makeLink(50, 30) }
const openLink = { offline: false, latency: 0, downloadThroughput: -1, uploadThroughput: -1 }
/** side is that of the face, in pixels of the camera's 1280 x 960. A scan that follows an answer has to start the camera. */
const scenes = [
  { side: 300, isBusy: true, isListed: false },
  { side: 400, isBusy: false, isListed: true },
  { side: 240, isBusy: false, isListed: false, followsAnswer: true },
  { side: 340, isBusy: true, isListed: true },
]

/** Notes the requests that carry a picture. It runs in the page before the console, and reads no body until the answer is shown. */
function recordPictures() {
  const { fetch } = globalThis
  globalThis.sent = []
  globalThis.fetch = async (request, ...more) => {
    if (!/match$|quality$/.test(request.url)) return fetch(request, ...more)
    const call = { request: request.clone(), begun: performance.now() }
    globalThis.sent.push(call)
    const response = await fetch(request, ...more)
    call.response = response.clone()
    return response
  }
}

/** Inserts a document's lines at once as an Android reader does, and waits until the answer is painted. It runs in the page. */
async function timeScan(lines) {
  const shown = new Promise((done) => new MutationObserver((_, observer) => {
    if (!document.getElementById('lead-title') || !globalThis.sent.length) return
    observer.disconnect()
    requestAnimationFrame(() => setTimeout(done))
  }).observe(document.body, { childList: true, subtree: true }))
  performance.clearResourceTimings()
  globalThis.sent = []
  const begun = performance.now()
  document.getElementById('name').dispatchEvent(new InputEvent('beforeinput', { data: lines, bubbles: true, cancelable: true }))
  await shown
  const ended = performance.now()
  const searches = globalThis.sent.filter(({ request }) => request.url.endsWith('match'))
  const { responseEnd: answered, encodedBodySize: down } = performance.getEntriesByName(searches[0].request.url).at(-1)
  const calls = globalThis.sent.filter((call) => call.begun < answered)
  const sizes = await Promise.all(calls.map(async ({ request }) => (await request.blob()).size))
  const times = { prepare: searches[0].begun - begun, search: answered - searches[0].begun, paint: ended - answered, total: ended - begun }
  return { times, sizes, down, lead: await searches.at(-1).response.json() }
}

/** Opens the camera, scans a passport on the slowed tablet, and closes the camera again. */
async function checkTraveller({ page, wire }, link, followsAnswer) {
  const press = (name) => page.getByRole('button', { name, exact: true }).click()
  await press(fr.open)
  if (followsAnswer) await page.evaluate(timeScan, passports.other)
  else await page.locator('.finder [role=status] :is(span, svg)').waitFor()
  await wire.send('Network.emulateNetworkConditions', link)
  await wire.send('Emulation.setCPUThrottlingRate', { rate: slowdown })
  const result = await page.evaluate(timeScan, passports.clean)
  await wire.send('Emulation.setCPUThrottlingRate', { rate: 1 })
  await wire.send('Network.emulateNetworkConditions', openLink)
  await press('Voyageur suivant')
  if (await page.locator('dialog').count()) await press('Continuer quand même')
  await press('Fermer')
  return result
}

test('from a scan with a face to the answer', async (t) => {
  const persons = await listLondoners(faces)
  const post = await openPost(t, binary)
  const { page } = post
  for (const [i, { isListed }] of scenes.entries()) if (isListed) await enrol(post.cluster, persons[i][0])
  await page.addInitScript(recordPictures)
  await page.reload()
  post.wire = await post.context.newCDPSession(page)
  await post.wire.send('Network.enable')
  const rows = []
  for (const [i, { side, isBusy, isListed, followsAnswer }] of scenes.entries()) {
    await drawScene(page, [{ ...(await readPortrait(page, persons[i][1])), side }], { isBusy })
    await writeFile(join(world.cluster.dir, 'camera.mjpeg'), await readScene(page))
    for (const link in links) {
      const { times, sizes, down, lead } = await checkTraveller(post, links[link], followsAnswer)
      assert.deepEqual([lead.faces.length, lead.candidates.length > 0], [1, isListed])
      console.log(`scene ${i + 1}, ${link}: ${Math.round(times.total)} ms, ${sizes.join(' + ')} bytes up, ${down} down`)
      rows.push({ link, ...times })
    }
  }
  const means = {}
  for (const link in links) {
    const own = rows.filter((row) => row.link === link)
    const average = (part) => Math.round(own.reduce((sum, row) => sum + row[part], 0) / own.length)
    means[link] = Object.fromEntries(['prepare', 'search', 'paint', 'total'].map((part) => [part, average(part)]))
  }
  console.log('Means in ms:')
  console.table(means)
  console.log(`${cpus()[0].model}, load ${loadavg()[0]}, Chromium ${world.browser.version()}`)
})
