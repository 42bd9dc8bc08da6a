// An administrator sets a partner's terms, accepts its entry, approves a hit report, refuses the entry and pauses the list.
// size: medium
import assert from 'node:assert/strict'
import { existsSync } from 'node:fs'
import { test } from 'node:test'
import { acceptCosts } from './costs.js'
import { accessible, browse, program, shot, sizes, tablet } from './browser.js'
import { binary, Cluster, portraits } from './cluster.js'
import { signIn } from './firstsignin.js'

const missing = [program, binary, portraits[0]].find((file) => !existsSync(file))
const press = (scope, name) => scope.getByRole('button', { name }).click()

async function post(page, path, data) {
  const { origin } = new URL(page.url())
  const answer = await page.request.post(`${origin}/v1/${path}`, { data, headers: { Origin: origin } })
  assert.ok(answer.ok(), await answer.text())
  return answer.json()
}

test('a partner asks, and the country decides', { skip: missing && `missing ${missing}` }, async (t) => {
  const [home, mali] = [await Cluster.neighbour('SEN', 'Rosso'), await Cluster.neighbour('MLI', 'Diboli')]
  t.after(() => Promise.all([home.close(), mali.close()]))
  const [homeCard, maliCard] = [await home.card(), await mali.card()]
  await home.vigie('partner', 'add', ...maliCard, '--courier')
  await mali.vigie('partner', 'add', ...homeCard, '--courier', '--share', 'identity')
  const names = [{ kind: 'primary', full: 'Samba WEXOLAR' }]
  const births = [{ date: '1972-06-09' }]
  const { id } = await mali.entry({ names, births, action: 'arrest', nationalities: ['SEN'], releasable_to: ['SEN'] })
  await mali.vigie('partner', 'export', 'SEN', `${mali.dir}/SEN.feed`)
  await home.vigie('partner', 'import', `${mali.dir}/SEN.feed`)

  const browser = await browse(portraits[0], home.dir)
  t.after(() => browser.close())
  const { page, wrong } = await tablet(browser, home.url(), { viewport: sizes.desktop })
  const dialog = page.getByRole('dialog')
  const visit = (at) => page.evaluate((at) => (location.hash = `#/${at}`), at)
  // Today has links to Mali too, and stays on the screen until the list of partners has loaded.
  const openMali = async () => {
    await page.getByRole('heading', { name: 'Partenaires', level: 1 }).waitFor()
    await page.getByRole('link', { name: /^Mali/ }).click()
  }
  const submit = async (name) => {
    await accessible(page, name)
    await shot(page, `decisions-${name}`)
    await dialog.locator('button.main').click()
    await dialog.waitFor({ state: 'detached' })
  }
  const decide = async (button, name) => {
    await press(page, button)
    await dialog.getByLabel('Numéro de la décision').fill('14/2027')
    await submit(name)
  }
  await signIn(page, home)
  await visit('partners/MLI')
  await press(page, /conditions pour.*Mali/)
  await dialog.getByLabel('Interpeller').check()
  await dialog.getByLabel('Téléphone de notre bureau').fill('+221 33 800 00 00')
  acceptCosts(page)
  await submit('terms')
  await visit('today')
  await page.getByText(/sans effet jusqu.à votre décision.: 1/).click()
  await decide(/^Accepter sa demande/, 'accept')

  const lead = await post(page, 'match', { names: [{ full: names[0].full }], birth: births[0], purpose: 'border_check', reason: 'passage' })
  const record = await post(page, 'adjudications', { receipt: lead.receipt, entry_id: id, verdict: 'possible' })
  await visit(`second/${record.id}`)
  await page.locator('.record').getByText('Ressortissant de notre pays').waitFor()
  await post(page, `adjudications/${record.id}/verdicts`, { verdict: 'not_same_person', grounds: ['interview'] })
  const until = new Date(Date.now() + 86_400_000)
  await post(page, `adjudications/${record.id}/clearance`, { documents: ['A01234567'], until, reason: 'simple homonyme' })
  await visit('today')
  await page.getByText(/ALARME/).click()
  await openMali()
  await page.getByRole('region', { name: 'À décider' }).getByText(names[0].full).waitFor()
  await press(page, /^Transmettre/)
  await submit('send')
  assert.match(JSON.stringify(await home.vigie('hit', 'reports')), new RegExp(record.id))

  await visit(`entries/${id}`)
  await page.getByRole('heading', { name: names[0].full }).waitFor()
  await decide(/^Refuser dans notre pays/, 'refuse')
  await visit('partners/MLI')
  const refusal = page.getByRole('listitem').filter({ hasText: 'Refus à contrôler' })
  await refusal.waitFor()
  assert.deepEqual(await refusal.getByRole('button').allInnerTexts(), ['Maintenir le refus', 'Lever le refus'])
  await shot(page, 'decisions-partner', { fullPage: true })
  await decide(/^Lever le refus/, 'lift')
  await refusal.waitFor({ state: 'detached' })
  await shot(page, 'decisions-lifted', { fullPage: true })
  await visit('partners')
  await page.getByRole('listitem').filter({ hasText: 'Demande acceptée' }).getByText(/admin · Lever le refus/).waitFor()
  await openMali()
  await press(page, /conditions pour.*Mali/)
  await dialog.getByLabel('Liste en pause').check()
  await submit('pause')
  await page.reload()
  await page.getByText(/Liste en pause, non consultée.: Mali/).waitFor()
  await visit('partners/limits')
  await press(page, 'Modifier · Délais au poste')
  await dialog.getByLabel('Attente').fill('2 h')
  await press(dialog, 'Enregistrer')
  await dialog.getByText('en chiffres seulement').waitFor()
  await dialog.getByLabel('Attente').fill('120')
  await submit('limits')
  await accessible(page, 'decisions')
  await shot(page, 'decisions', { fullPage: true })
  const policy = await home.vigie('partner', 'policy', 'show')
  assert.deepEqual([policy.custody.wait_minutes, policy.terms[0].paused], [120, true])
  assert.deepEqual(wrong, [])
})
