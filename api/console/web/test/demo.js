// Runs `vigie demo` for a browser test.
import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { resolve } from 'node:path'
import { binary } from './cluster.js'

/** Starts the demo with its files in dir, and waits until it has told its story. */
export async function startDemo(dir) {
  const env = { ...process.env, TMPDIR: dir }
  const demo = spawn(binary, ['demo'], { cwd: resolve(binary, '../..'), env, stdio: ['ignore', 'pipe', 'inherit'] })
  const ended = once(demo, 'exit')
  let story = ''
  const waits = new Promise((ok) => demo.stdout.setEncoding('utf8').on('data', (text) => {
    story += text
    if (story.includes('Ctrl-C')) ok()
  }))
  await Promise.race([waits, ended])
  assert.match(story, /All went as it should/)
  return {
    story,
    readPrinted: (label) => story.match(new RegExp(`^ +${label}  +(\\S+)`, 'm'))[1],
    stop() {
      demo.kill('SIGINT')
      return ended
    },
  }
}

/** Presses a button of the demo's own page, and waits until the demo has done its part. */
export async function pressInDemo(page, name) {
  await page.getByRole('button', { name }).click()
  await page.locator('.busy').waitFor({ state: 'detached' })
  assert.deepEqual(await page.locator('.failed').allInnerTexts(), [])
}
