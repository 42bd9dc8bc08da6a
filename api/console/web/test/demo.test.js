// The console of `vigie demo`, opened with the address and the password that the command prints.
// size: large
import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { resolve } from 'node:path'
import { after, before, test } from 'node:test'
import { chromium } from 'playwright-core'
import { accessible, fits, program, shot, tablet } from './browser.js'
import { fr } from './catalogue.js'
import { binary } from './cluster.js'

let demo, ended, browser
let story = ''
const readPrinted = (label) => story.match(new RegExp(`^ +${label}  +(\\S+)`, 'm'))[1]

before(async () => {
  demo = spawn(binary, ['demo'], { cwd: resolve(binary, '../..'), stdio: ['ignore', 'pipe', 'inherit'] })
  ended = once(demo, 'exit')
  const waits = new Promise((ok) => demo.stdout.setEncoding('utf8').on('data', (text) => {
    story += text
    if (story.includes('Ctrl-C')) ok()
  }))
  await Promise.race([waits, ended])
  assert.match(story, /All went as it should/)
  browser = await chromium.launch({ executablePath: program, args: ['--no-sandbox', '--disable-gpu', '--disable-background-networking'] })
})

after(async () => {
  demo.kill('SIGINT')
  await Promise.all([ended, browser?.close()])
})

/** Signs in, and gives the page. When the test ends, the page must have done nothing wrong. */
async function signIn(t, login, label = 'console') {
  const { page, context, wrong } = await tablet(browser, readPrinted(label))
  t.after(async () => {
    await context.close()
    assert.deepEqual(wrong, [])
  })
  const button = page.getByRole('button', { name: fr['signin.go'], exact: true })
  await button.waitFor()
  await page.getByLabel(fr['signin.login'], { exact: true }).fill(login)
  await page.getByLabel(fr['signin.password'], { exact: true }).fill(readPrinted('password'))
  await button.click()
  await page.locator('#content h1').waitFor()
  return page
}

const openScreen = (page, at) => page.evaluate((hash) => location.assign(hash), `#/${at}`)
const awaitPhotos = (page, count) =>
  page.waitForFunction((n) => [...document.querySelectorAll('main img')].filter((img) => img.naturalWidth).length >= n, count)

test('the supervisor finds three travellers with their photos, and a handover', async (t) => {
  const page = await signIn(t, 'supervisor')
  await page.setViewportSize({ width: 1366, height: 1600 })
  await page.locator('main .ticket').nth(2).waitFor()
  await openScreen(page, 'second')
  for (const name of ['Almeran', 'Diallo', 'Kourouma']) await page.locator('.queue').getByText(name).first().waitFor()
  await awaitPhotos(page, 6)
  await page.getByRole('link', { name: 'Karim Belvarez' }).click()
  await page.evaluate(() => void (window.print = () => {}))
  await page.getByLabel(fr['handover.recipient']).fill('Parquet')
  await page.getByRole('button', { name: 'Imprimer' }).click()
  assert.match(await page.locator('#printed main').textContent(), /Belvarez/i)
  assert.match(await page.locator('#printed main').textContent(), /Superviseur SPÉCIMEN \(supervisor\)/)
  assert.equal(await page.locator('#printed img').count(), 2)
})

test('the administrator is warned of no key, and the list begins with portraits', async (t) => {
  const page = await signIn(t, 'administrator')
  const status = await page.evaluate(async () => (await fetch('/v1/cluster')).json())
  assert.deepEqual([status.expiries ?? [], status.partners.map((list) => list.origin)], [[], ['MLI']])
  const { items } = await page.evaluate(async () => (await fetch('/v1/users')).json())
  assert.deepEqual([...new Set(items.map((user) => user.post).filter(Boolean))], ['Pont'])
  await page.setViewportSize({ width: 1366, height: 1600 })
  await openScreen(page, 'entries')
  await page.getByText('Mamadou Ndiaye').waitFor()
  await awaitPhotos(page, 3)
})

test('the auditor can sign in, and the neighbour reads of the arrest', async (t) => {
  await signIn(t, 'auditor')
  const page = await signIn(t, 'administrator', 'Mali')
  await page.getByText('Karim Belvarez').first().waitFor()
})

test('one touch gives the officer each outcome', async (t) => {
  const page = await signIn(t, 'officer')
  const findExample = (id) => page.getByRole('button', { name: fr[`examples.${id}`], exact: true })
  await findExample('none').waitFor()
  await page.getByText('SPÉCIMEN').first().waitFor()
  await accessible(page, 'demonstration')
  await fits(page, 'demonstration')
  await shot(page, 'demo')
  page.on('dialog', (dialog) => dialog.accept())
  const lead = '1 piste à vérifier'
  for (const [id, title, listed] of [
    ['none', 'Aucune piste'], ['face', lead, 'Almeran'], ['name', lead, 'Diallo'], ['passport', lead, 'Aïssatou'],
    ['partner', lead, 'DEMO Mali'], ['stolen', fr['lead.title.document']], ['question', fr['lead.title.more']],
    ['unsettled', fr['lead.title.unsettled']], ['paperless', fr['lead.title.not_checked']],
  ]) {
    await findExample(id).tap()
    await page.locator('main.answered').waitFor()
    assert.ok(await page.getByRole('heading', { name: title }).count(), `${id}: ${await page.locator('main').innerText()}`)
    if (listed) await page.getByText(listed).first().waitFor({ state: 'attached' })
    await page.reload()
  }
})
