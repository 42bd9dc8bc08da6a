// Whether the posts have a warrant, on the person's page.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { visit } from './browser.js'
import { seated, wantedEntry } from './world.js'

test('a post that has not yet confirmed a warrant is asked about once more, after 8 seconds', async () => {
  const { page, context } = await seated('jour.tenue', { role: 'keeper', clock: true })
  let looks = 0
  await page.route('**/holders*', (route) => {
    const posts = [{ name: 'kidira', state: ++looks > 1 ? 'holds' : 'may_hold' }, { name: 'moussala', state: 'may_hold' }]
    return route.fulfill({ json: { items: [], edge_posts: posts } })
  })
  /** Lets time pass on the page. A request that follows shows that the routes have seen all before it. */
  async function countLooksAfter(ms) {
    await page.clock.runFor(ms)
    await page.evaluate(() => fetch('/v1/me').then(() => {}))
    return looks
  }
  await page.clock.pauseAt(await page.evaluate(() => Date.now() + 60_000))
  await visit(page, `entries/${wantedEntry.id}`)
  const card = page.getByRole('region', { name: /trouvée/ })
  await card.getByText(/kidira, moussala/).waitFor()
  assert.equal(await countLooksAfter(7999), 1)
  assert.equal(await countLooksAfter(1), 2)
  await card.getByText(/1 poste sur 2/).waitFor()
  assert.equal(await countLooksAfter(8000), 2)
  await context.close()
})
