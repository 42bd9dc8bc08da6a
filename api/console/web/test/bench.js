// The nodes and officers of the benchmarks. VIGIE_MODELS names the folder with the recommended models.
import assert from 'node:assert/strict'
import { readdir } from 'node:fs/promises'
import { join, resolve } from 'node:path'
import { tablet } from './browser.js'
import { Cluster } from './cluster.js'
import { enter, fr, world } from './world.js'

const models = resolve(process.env.VIGIE_MODELS ?? 'var/models')
let officers = 0

/** Starts a node of a program for the time of a test, and seats an officer at it. */
export async function openPost(t, binary) {
  const encoders = (await readdir(models)).filter((file) => file.endsWith('.onnx'))
  assert.ok(encoders.length >= 2, `${models} lacks the recommended models: run make models-recommended`)
  const cluster = await Cluster.make('SEN', (c) => {
    c.binary = resolve(binary)
    return c.add('rosso-1', ['init'], ['faces.engine=on', `faces.models_dir=${models}`, 'node.post=Rosso'])
  })
  t.after(() => cluster.close())
  const desk = await tablet(world.browser, cluster.url())
  await enter(desk.page, `officer.${++officers}`, fr, 'officer', cluster)
  return { cluster, ...desk }
}

/** Lists the persons of the London set, each as a neutral and a smiling portrait. */
export async function listLondoners(faces) {
  const folder = join(faces, 'london_frll/img_675')
  const files = (await readdir(folder)).sort().map((file) => join(folder, file))
  const [neutral, smiling] = ['neutral_front', 'smiling_front'].map((pose) => files.filter((file) => file.includes(pose)))
  return neutral.map((file, i) => [file, smiling[i]])
}

/** Puts a person on the list by a photo, and gives the entry's id. */
export const enrol = async (cluster, photo) => (await cluster.entry({ names: [{ kind: 'primary', full: 'Listed SPECIMEN' }] }, photo)).id
