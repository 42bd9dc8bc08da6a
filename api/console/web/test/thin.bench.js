// Measures a photo search over a thin link, and compares its candidates with those of the unshrunk photo. See `make bench-thin-link`.
import { readdir } from 'node:fs/promises'
import { cpus, loadavg } from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import { makeLargePhoto, recordUploads, searchLargePhoto } from './largephoto.js'
import { seated, world } from './world.js'

const folder = process.argv[2]
const thinLink = { offline: false, latency: 400, downloadThroughput: 50_000 / 8, uploadThroughput: 30_000 / 8 }
/** How many photos are timed, from the largest upload to the smallest. */
const timed = 5

const listPhotos = async (pose) => (await readdir(folder)).filter((file) => file.startsWith(pose)).sort().map((file) => join(folder, file))
const listCandidates = (lead) => lead.candidates.map((candidate) => candidate.entry_id)

function summarise(values) {
  const sorted = values.toSorted((a, b) => a - b)
  return { least: sorted[0], median: sorted[sorted.length >> 1], most: sorted.at(-1) }
}

const searchUnshrunk = (page) => page.evaluate(async () => {
  const body = new FormData()
  const probe = { purpose: 'border_check', reason: 'benchmark', limit: 10 }
  body.append('probe', new Blob([JSON.stringify(probe)], { type: 'application/json' }))
  body.append('live_photo', globalThis.largePhoto)
  const response = await fetch('/v1/match', { method: 'POST', body })
  if (!response.ok) throw new Error(await response.text())
  return response.json()
})

/** Searches as an officer does, and goes on to the next traveller. */
async function searchAtDesk(page) {
  const begun = performance.now()
  await searchLargePhoto(page)
  await page.waitForFunction(() => document.getElementById('lead-title'))
  const seconds = (performance.now() - begun) / 1000
  const uploads = await page.evaluate(() => globalThis.uploads)
  const { lead } = uploads.at(-1)
  await page.getByRole('button', { name: 'Voyageur suivant' }).click()
  if (lead.outcome !== 'none') await page.getByRole('button', { name: 'Continuer quand même' }).click()
  return { seconds, bytes: uploads.reduce((sum, { size }) => sum + size, 0), repeated: uploads.length > 1, shrunk: listCandidates(lead) }
}

test('photos of 4 MB over a thin link', async () => {
  const entries = []
  for (const photo of await listPhotos('neutral')) {
    entries.push((await world.cluster.entry({ names: [{ kind: 'primary', full: 'London SPECIMEN' }] }, photo)).id)
  }
  const { page, context } = await seated('awa.diop', { first: (page) => page.addInitScript(recordUploads) })
  const rows = []
  for (const [i, photo] of (await listPhotos('smiling')).entries()) {
    const size = await makeLargePhoto(page, photo)
    rows.push({ photo, size, mate: entries[i], unshrunk: listCandidates(await searchUnshrunk(page)), ...(await searchAtDesk(page)) })
  }
  const count = (holds) => rows.filter(holds).length
  const describe = (way) => ({ found: count((r) => r[way].includes(r.mate)), withOthers: count((r) => r[way].some((id) => id !== r.mate)) })
  console.log({
    photos: rows.length, fileBytes: summarise(rows.map((r) => r.size)), sentBytes: summarise(rows.map((r) => r.bytes)),
    repeated: count((r) => r.repeated), sameCandidates: count((r) => r.shrunk.join() === r.unshrunk.join()),
    shrunk: describe('shrunk'), unshrunk: describe('unshrunk'),
  })

  const wire = await context.newCDPSession(page)
  await wire.send('Network.enable')
  await wire.send('Network.emulateNetworkConditions', thinLink)
  rows.sort((a, b) => b.bytes - a.bytes)
  for (let i = 0; i < timed; i++) {
    await makeLargePhoto(page, rows[Math.round((i * (rows.length - 1)) / (timed - 1))].photo)
    const { bytes, seconds } = await searchAtDesk(page)
    console.log(`${bytes} bytes: answered after ${seconds.toFixed(1)} s`)
  }
  console.log(`${cpus()[0].model}, load ${loadavg()[0]}, Chromium ${world.browser.version()}`)
})
