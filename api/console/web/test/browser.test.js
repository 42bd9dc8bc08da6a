// The tests that need a browser and nodes, where there are any.
import { existsSync } from 'node:fs'
import { before, test } from 'node:test'
import { program } from './browser.js'
import { binary, portraits } from './cluster.js'

const missing = [program, binary, ...portraits].filter((file) => !existsSync(file))
if (missing.length) {
  console.error(`*** SKIPPED: the console was not tried in a browser, for lack of ${missing.join(', ')}; make test-console brings all of it`)
  test('the console in a browser', { skip: `missing ${missing[0]}` })
} else {
  // The runner ends when nothing is left to run: the first test waits until all are known.
  let known
  const all = new Promise((ok) => (known = ok))
  before(() => all)
  await import('./officer.js')
  await import('./zone.js')
  await import('./reader.js')
  await import('./losses.js')
  await import('./result.js')
  await import('./papers.js')
  await import('./tablet.js')
  await import('./second.js')
  await import('./office.js')
  await import('./entries.js')
  await import('./choices.js')
  await import('./languages.js')
  await import('./passkeys.js')
  await import('./outcome.js')
  known()
}
