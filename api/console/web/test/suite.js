// A *.test.js file that needs a browser is a process of its own with its own cluster, so that several can run side by side.
import { existsSync } from 'node:fs'
import { before, test } from 'node:test'
import { program } from './browser.js'
import { binary, portraits } from './cluster.js'

/** Runs the tests of the given files in order, on one cluster. Skips loudly when the browser, the program or a portrait is missing. */
export async function runInBrowser(...files) {
  const missing = [program, binary, ...portraits].filter((file) => !existsSync(file))
  if (missing.length) {
    console.error(`*** SKIPPED: the console was not tried in a browser, for lack of ${missing.join(', ')}; run make test-console`)
    test('the console in a browser', { skip: `missing ${missing[0]}` })
    return
  }
  // The runner ends when nothing is left to run, so the first test waits until all are known.
  let release
  const loaded = new Promise((ok) => (release = ok))
  before(() => loaded)
  for (const file of files) await import(file)
  release()
}
