// Whoever works with people's data has a screen for all that they may do: each operation
// of the contract that a role of people may call is called by the console, or stands here
// with the reason why not.
import assert from 'node:assert/strict'
import { readdir, readFile } from 'node:fs/promises'
import { join, resolve } from 'node:path'
import { test } from 'node:test'

const web = resolve(import.meta.dirname, '..')

const elsewhere = {
  getLive: 'for machines', getReady: 'for machines', getMetrics: 'for machines',
  startProviderSession: 'a link of the sign-in page', finishProviderSession: 'where the identity provider leads', endProviderSessions: 'for the identity provider',
  rotateDataKey: 'by command, beside a backup',
  moveHome: 'by command, at the machine of a post that has lost its home',
  getListSource: 'for the command line; the node applies the settings itself when it reads a file for the console',
  recognisePersons: 'for the command line; the node does it itself when it reads a file for the console',
  getInventory: 'the privacy report shows all of it',
  getPartner: 'the list of partners shows all of each',
  getFirstSteps: 'for programs; the tasks of Today say the same and more',
}

/** The operations of the contract, by method and path. */
async function contract() {
  const found = new Map()
  let path, method
  for (const line of (await readFile(join(web, '../../openapi.yaml'), 'utf8')).split('\n')) {
    if (/^components:/.test(line)) break
    path = /^ {2}(\/\S*):$/.exec(line)?.[1] ?? path
    method = /^ {4}(get|post|put|patch|delete):$/.exec(line)?.[1] ?? method
    const id = /^ {6}operationId: (\w+)$/.exec(line)?.[1]
    if (id) found.set(`${method.toUpperCase()} ${path}`, id)
  }
  return found
}

test('every operation that is open to people is reached in the console', async () => {
  const operations = await contract()
  assert.ok(operations.size > 75, `${operations.size} operations found`)
  const called = new Set()
  for (const file of await readdir(join(web, 'src'), { recursive: true })) {
    if (!/\.(ts|svelte)$/.test(file) || file.endsWith('schema.d.ts')) continue
    const text = await readFile(join(web, 'src', file), 'utf8')
    for (const [, method, path] of text.matchAll(/api\.(GET|POST|PUT|PATCH|DELETE)\(\s*'([^']+)'/g)) called.add(operations.get(`${method} ${path}`) ?? `${method} ${path}, which is not in the contract`)
    if (/src="\/v1\/entries\/\{[^}]+\}\/faces\/\{[^}]+\}\/photo/.test(text)) called.add('getFacePhoto')
    if (/new EventSource\(`\/v1\/adjudications\/stream\?/.test(text)) called.add('followAdjudications')
    if (/'\/openapi\.json'/.test(text)) called.add('getOpenAPI')
  }
  const missing = [...operations.values()].filter((id) => !called.has(id) && !(id in elsewhere))
  assert.deepEqual(missing, [], 'operations without a screen')
  assert.deepEqual(Object.keys(elsewhere).filter((id) => called.has(id) || ![...operations.values()].includes(id)), [], 'exceptions that are none any more')
  assert.deepEqual([...called].filter((id) => id.includes(' ')), [])
})
