// Compares the answers to what the console sends of a photo with those to the whole photo. See `make bench-cutouts`.
import { readFile } from 'node:fs/promises'
import { basename, join } from 'node:path'
import { test } from 'node:test'
import { svelte } from '@sveltejs/vite-plugin-svelte'
import { build } from 'vite'
import { enrol, listLondoners, openPost } from './bench.js'
import { binary } from './cluster.js'
import { drawScene, readPortrait } from './scene.js'

const [faces, perGroup = 24] = process.argv.slice(2)
const hardships = ['dusk', 'backlight', 'shake', 'sunglasses', 'cloth', 'small face', 'second face', 'second face']

/** Lists two portraits of each West African official who has several. */
async function listWestAfricans() {
  const table = await readFile(join(faces, 'nigeria_officials2/pairs.csv'), 'utf8')
  const pairs = new Map(table.trim().split('\n').slice(1).map((line) => line.split(',')).map(([a, b, person]) => [person, [a, b]]))
  return [...pairs.values()].map((pair) => pair.map((file) => join(faces, 'nigeria_officials2/img', file)))
}

/** Makes a module of the console a global of the page, so that a search costs no screen. */
async function loadModule(page, path) {
  const name = basename(path)
  const root = join(import.meta.dirname, '..')
  const lib = { entry: join(root, `src/${path}.ts`), name, formats: ['iife'] }
  const [{ output }] = await build({ root, configFile: false, logLevel: 'error', plugins: [svelte()], build: { lib, write: false } })
  await page.evaluate(`${output[0].code}; globalThis.${name} = ${name}; 0`)
}

/** Searches the scene whole, as a plain copy of 800 pixels, and as the console does. It runs in the page. */
async function searchThreeWays() {
  const { scene, match, cutout, photo: { drawScaled, encodeCanvas } } = globalThis
  const bytes = encodeCanvas(scene, 'jpeg', 0.85)
  const photos = {
    whole: { bytes, cutout: null },
    copy: { bytes: encodeCanvas(drawScaled(scene, 800), 'webp', 0.85), cutout: null },
    console: { bytes, cutout: await cutout.cutOutFace(await createImageBitmap(scene)) },
  }
  const answers = {}
  for (const [way, photo] of Object.entries(photos)) {
    const sizes = []
    const probe = { purpose: 'border_check', reason: 'benchmark', limit: 10 }
    const lead = await match.sendMatch(probe, [{ photo, source: 'live' }], new AbortController().signal, (size) => sizes.push(size))
      .catch((e) => (e.problem?.status === 422 ? { candidates: [], cues: [], boxes: e.problem.boxes } : Promise.reject(e)))
    answers[way] = {
      sizes, hasSeveral: lead.boxes?.length > 1, cue: lead.cues.find(({ code }) => code.startsWith('photo_'))?.code,
      entries: lead.candidates.filter((c) => c.threshold !== 'below').map((c) => c.entry_id),
    }
  }
  return answers
}

function summarise(rows) {
  const list = (measure) => ['whole', 'copy', 'console'].map(measure).join(' / ')
  const count = (holds) => list((way) => rows.filter((row) => holds(row[way], row)).length)
  return {
    photos: rows.length,
    found: count(({ entries }, { mate }) => entries.includes(mate)),
    others: count(({ entries }, { mate }) => entries.some((id) => id !== mate)),
    cue: count(({ cue }) => cue),
    several: count(({ hasSeveral }) => hasSeveral),
    repeated: rows.filter((row) => row.console.sizes.length > 1).length,
    medianKB: list((way) => Math.round(rows.map((row) => row[way].sizes[0]).sort((a, b) => a - b)[rows.length >> 1] / 1000)),
  }
}

test('what a cut-out finds', async (t) => {
  const { cluster, page } = await openPost(t, binary)
  for (const path of ['camera/photo', 'camera/cutout', 'desk/match']) await loadModule(page, path)
  const persons = []
  for (const [group, pairs] of [['London', await listLondoners(faces)], ['West African', await listWestAfricans()]]) {
    for (const [reference, probe] of pairs.slice(0, perGroup)) {
      const portrait = await readPortrait(page, probe)
      const mate = await enrol(cluster, reference).catch((e) => console.log(`left out: ${e.stderr}`))
      if (mate && portrait.box) persons.push({ group, portrait, mate })
    }
  }
  const rows = {}
  async function search(label, mate, ...scene) {
    await drawScene(page, ...scene)
    await page.keyboard.press('Shift') // The screen must not lock itself.
    rows[label] = [...(rows[label] ?? []), { mate, ...(await page.evaluate(searchThreeWays)) }]
  }
  for (const [i, { group, portrait, mate }] of persons.entries()) {
    const side = 200 + 50 * (i % 5)
    await search(group, mate, [{ ...portrait, side }], { isBusy: i % 2 === 0 })
    const condition = hardships[i % hardships.length]
    const other = { ...persons.at(i - 1).portrait, side: (side / 2) * (0.65 + 0.15 * (i % 3)), x: 1050 }
    const inView = {
      'small face': [{ ...portrait, side: side / 3, x: 400 }],
      'second face': [{ ...portrait, side: side / 2, x: 450 }, other],
    }[condition] ?? [{ ...portrait, side }]
    await search(condition, mate, inView, { condition, isBusy: condition !== 'backlight' })
  }
  console.log('Each cell gives: whole photo / copy of 800 pixels / console')
  console.table(Object.fromEntries(Object.entries(rows).map(([label, own]) => [label, summarise(own)])))
})
