// Screening a carrier's manifest, and the administrators' navigation, list, dates and figures.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { post } from './border.js'
import { accessible, fits, press, shot, sizes } from './browser.js'
import { makeZone, scan } from './wedge.js'
import { seated, wanted, world } from './world.js'

const innocents = 230
const bus = [
  'Nom;Prénom;Date de naissance;Siège',
  ...Array.from({ length: innocents }, (_, i) => `XOBUS;Awa;17/05/1984;${i + 1}`),
  'WXOHALT;Zerbinetta;12/08/1974;231',
  'WXOWATCH;Quirinella;;232',
  '<b>XOTAG</b>;Binta;31/02/1990;233',
  ';;14/03/1990;rang du fond',
].join('\n')

const open = (page, screen) => page.getByRole('navigation').getByRole('link', { name: screen, exact: true }).click()
async function screen(page, content) {
  await page.getByLabel('Choisir le fichier').setInputFiles({ name: 'bus-banjul.csv', mimeType: 'text/csv', buffer: Buffer.from(content) })
  await page.getByRole('button', { name: 'Contrôler les voyageurs' }).click()
}

test('an officer screens a bus, sees its alert first, prints it and refers it', async () => {
  const { page, context, wrong } = await seated('manifest.awa')
  await open(page, 'Manifeste')
  await screen(page, 'pas;une\nliste;du tout')
  await page.getByRole('alert').getByText('aucun titre de colonne').waitFor()
  await accessible(page, 'the form')
  await shot(page, 'manifest-form')

  await screen(page, bus)
  await page.getByRole('button', { name: 'Imprimer' }).waitFor()
  await page.getByRole('status').getByText('1 voyageur à orienter').waitFor()
  // The discreet check is among those without a lead.
  assert.deepEqual(await page.locator('main h2, main summary').allInnerTexts(), [
    'À orienter (1)', 'Non vérifié (2)',
    `Sans piste (${innocents + 1})`, 'Comment les colonnes ont été lues',
  ])
  await page.getByText('Nº 234, ligne 235').waitFor()
  assert.equal(await page.locator('main bdi b, main .hint b').count(), 0)
  await accessible(page, 'the result')
  await fits(page, 'the result')
  await shot(page, 'manifest-result', { fullPage: true })

  await page.setViewportSize(sizes.tablet)
  await page.emulateMedia({ media: 'print', colorScheme: 'dark' })
  const printed = await page.locator('body').innerText()
  assert.match(printed, /Zerbinetta WXOHALT[^]*Si c’est confirmé[^]*Peut être armée[^]*manifest\.awa/)
  assert.doesNotMatch(printed, /Imprimer|XOBUS/)
  await shot(page, 'manifest-print')
  await page.emulateMedia({ media: 'screen', colorScheme: 'light' })
  await page.setViewportSize(sizes.phone)

  await page.getByRole('button', { name: 'Autre manifeste' }).click()
  await page.getByRole('dialog', { name: '3 voyageurs du manifeste restent à traiter' }).getByRole('button', { name: 'Revenir' }).click()
  await page.getByRole('link', { name: 'Zerbinetta WXOHALT' }).click()
  await page.getByRole('heading', { name: wanted }).waitFor()
  await page.waitForFunction(() => document.querySelector('.frame img')?.naturalWidth > 0)
  await accessible(page, 'an alert')
  await shot(page, 'manifest-alert')
  const attached = page.waitForResponse((r) => r.url().endsWith('/attachment') && r.request().method() === 'PUT' && r.ok())
  await page.getByRole('button', { name: 'Envoyer en deuxième ligne' }).click()
  assert.deepEqual((await attached).request().postDataJSON().traveller.names, ['Zerbinetta WXOHALT'])
  await page.locator('.taken').waitFor()
  assert.match(JSON.stringify(await world.cluster.vigie('hit', 'list')), /"status":"possible"[^]*"status":"possible"/)
  await page.getByRole('link', { name: 'Retour au manifeste' }).click()
  await page.locator('ul.waiting li', { hasText: /WXOHALT\s+№ \d{3}-\d{3}/ }).waitFor()
  await page.getByRole('button', { name: 'Autre manifeste' }).click()
  await press(page.getByRole('dialog', { name: '2 voyageurs du manifeste' }), 'Continuer quand même')

  // An answer that breaks off after its first part must not read as a bus without a lead.
  await page.route('**/v1/match/manifest', async (route) => {
    const response = await route.fetch()
    await route.fulfill({ response, body: `${(await response.text()).split('\n\n')[0]}\n\n` })
  }, { times: 1 })
  await screen(page, bus)
  await page.getByRole('status').getByText('Contrôle incomplet').waitFor()
  await page.getByRole('alert').getByText(/134/).waitFor()
  await page.getByRole('button', { name: 'Contrôler de nouveau' }).click()
  await page.getByRole('status').getByText('1 voyageur attend la deuxième ligne').waitFor()
  assert.deepEqual(wrong, [])
  await context.close()
})

test('travellers to check at the desk and those not screened are counted, marked and printed beside a referral', async () => {
  const { page, context, wrong } = await seated('manifest.awa')
  const say = (fr) => ({ fr, en: fr, pt: fr })
  await page.route('**/v1/match/manifest', async (route) => {
    const response = await route.fetch()
    const part = JSON.parse(/^data: (.*)/m.exec(await response.text())[1])
    const [, asked, cleared] = part.travellers
    asked.outcome = 'need_more'
    asked.ask_for = [{ code: 'photo_of_traveller', advice: say('Photo.') }, { code: 'parents_of_traveller', advice: say('Parents.') }]
    cleared.cleared = { advice: say('Déjà écarté le 02/03/2026.') }
    await route.fulfill({ response, body: `data: ${JSON.stringify(part)}\n\n` })
  })
  await open(page, 'Manifeste')
  const rows = ['KEITA-SPECIMEN;Aminata;02/03/1991;1', 'XOBUS;Awa;17/05/1984;2', 'XOTAG;Binta;03/02/1990;3', ';;14/03/1990;rang du fond']
  await screen(page, ['Nom;Prénom;Date de naissance;Siège', ...rows].join('\n'))
  await page.getByRole('button', { name: 'Imprimer' }).waitFor()
  assert.deepEqual(await page.getByRole('status').locator('.outcome p').allInnerTexts(), [
    '1 voyageur à orienter en deuxième ligne', '1 voyageur non vérifié', '1 voyageur à contrôler au guichet',
  ])
  await page.getByText('Sans piste (1)').click()
  await page.locator('details li', { hasText: /XOTAG[^]*Déjà écarté le 02\/03\/2026/ }).waitFor()
  assert.equal(await page.locator('details .warn').count(), 0)
  await accessible(page, 'questions in a manifest')
  await fits(page, 'questions in a manifest')
  await shot(page, 'manifest-desk', { fullPage: true })
  await page.emulateMedia({ media: 'print' })
  assert.match(await page.locator('ul.need_more').innerText(), /XOBUS\s+À contrôler au guichet[^]*À demander.: Photo\.\s+À défaut.: Parents/)
  assert.match(await page.locator('ul.not_screened').innerText(), /Non vérifié[^]*Ni nom ni numéro/)
  await shot(page, 'manifest-desk-print', { fullPage: true })
  assert.deepEqual(wrong, [])
  await context.close()
})

test('a traveller whose birth stood in an unread column is not screened, and the second line sees the namesakes', async () => {
  const { id } = await world.cluster.entry({ names: [{ kind: 'primary', full: 'Ibrahima NDIAYE' }], births: [{ date: '1979-04-23' }] })
  const { page, context, wrong } = await seated('manifest.moussa', { role: 'supervisor' })
  await open(page, 'Manifeste')
  await screen(page, 'Nom;Prénom;Xyz\nNDIAYE;Ibrahima;23/04/1979\nXOBUS;Awa;17/05/1984')
  await page.getByRole('button', { name: 'Imprimer' }).waitFor()
  assert.deepEqual(await page.getByRole('status').locator('.outcome p').allInnerTexts(), ['2 voyageurs non vérifiés'])
  const request = /À demander.: Date de naissance[^]*la colonne «.Xyz.»/
  assert.match(await page.locator('ul.not_screened li').first().innerText(), request)
  await page.getByRole('link', { name: 'Ibrahima NDIAYE' }).click()
  await page.getByRole('heading', { name: 'Non vérifié', exact: true }).waitFor()
  assert.match(await page.locator('.lead').innerText(), request)
  assert.match(await page.locator('.card').innerText(), /Ibrahima NDIAYE/)
  await accessible(page, 'a traveller who was not screened')
  await shot(page, 'manifest-not-screened')
  assert.deepEqual(wrong, [])
  await context.close()
  await world.cluster.vigie('entry', 'withdraw', id, '--reason', 'end of the test')
})

test('another tablet finds who waits, and takes neither a second row nor another document for that traveller', async () => {
  const { id } = await world.cluster.entry({ names: [{ kind: 'primary', full: 'Issiaka JAXTRUPP' }], births: [{ date: '1972-06-09' }] })
  const makeFile = (...numbers) => ['Nom;Prénom;Naissance;Passeport', ...numbers.map((n) => `JAXTRUPP;Issiaka;09/06/1972;${n}`)].join('\n')
  const [first, second] = [await seated('manifest.awa'), await seated('manifest.omar')]
  await open(first.page, 'Manifeste')
  await screen(first.page, makeFile('A0123456'))
  await first.page.getByRole('link', { name: 'Voir le premier' }).click()
  await press(first.page, 'Envoyer en deuxième ligne')
  await first.page.getByText('Données du voyageur jointes').waitFor()
  const ticket = await first.page.locator('.sent b').innerText()

  const { page } = second
  await open(page, 'Manifeste')
  await screen(page, makeFile('B7654321', 'A0123456', 'A0123456'))
  await page.locator('ul.waiting li', { hasText: ticket }).getByText('Nº 2,').waitFor()
  assert.equal(await page.locator('ul.refer li', { hasText: 'Un voyageur attend déjà' }).count(), 2)
  await accessible(page, 'a manifest that is screened again')
  await page.locator('ul.waiting').getByRole('link').click()
  await press(page, 'C’est un autre voyageur')
  await page.getByRole('button', { name: 'Non : envoyer en deuxième ligne' }).waitFor()
  for (const { context, wrong } of [first, second]) {
    assert.deepEqual(wrong, [])
    await context.close()
  }
  await world.cluster.vigie('entry', 'withdraw', id, '--reason', 'end of the test')
})

test('a file that is chosen anew keeps a release only for its own row, and only on the same crossing', async () => {
  const { id } = await world.cluster.entry({ names: [{ kind: 'primary', full: 'Ansou PLOVDENK' }], births: [{ date: '1969-07-21' }] })
  const file = 'Nom;Prénom;Naissance\nPLOVDENK;Ansou;21/07/1969\nPLOVDENK;Ansou;21/07/1969\nXOBUS;Awa;17/05/1984'
  const { page, context, wrong } = await seated('manifest.awa')
  const supervisor = await seated('manifest.moussa', { role: 'supervisor' })
  async function chooseAnew(content) {
    await page.reload()
    await screen(page, content)
  }
  await open(page, 'Manifeste')
  await screen(page, file)
  await page.getByRole('link', { name: 'Voir le premier' }).click()
  const referred = page.waitForResponse('**/v1/adjudications')
  await press(page, 'Envoyer en deuxième ligne')
  const record = await (await referred).json()
  await page.getByText('Données du voyageur jointes').waitFor()
  await page.getByRole('link', { name: 'Retour au manifeste' }).click()
  await post(supervisor.page, `adjudications/${record.id}/verdicts`, { verdict: 'not_same_person', grounds: ['fingerprints'] })
  const freed = page.locator('ul.done li', { hasText: new RegExp(`${record.stop.ticket}[^]*Nº 1,[^]*Autre personne`) })
  await freed.waitFor()
  page.on('dialog', (question) => question.accept())

  for (let round = 0; round < 2; round++) {
    await chooseAnew(file)
    await page.getByRole('group', { name: /déjà été contrôlé.*même passage/ }).waitFor()
    await accessible(page, 'a file that was screened before')
    await shot(page, 'manifest-known')
    await press(page, 'Oui : reprendre les décisions')
    await freed.waitFor()
    assert.match(await page.locator('ul.refer').innerText(), /Nº 2,/)
  }
  await shot(page, 'manifest-freed')
  assert.doesNotMatch(await page.evaluate(() => JSON.stringify([localStorage, sessionStorage])), /PLOVDENK|XOBUS/i)

  const bothOpen = page.getByRole('heading', { name: 'À orienter (2)' })
  await chooseAnew(`${file}\nXOTAG;Binta;03/02/1990`)
  await bothOpen.waitFor()
  await chooseAnew(file)
  await press(page, 'Non : nouveau passage')
  await bothOpen.waitFor()
  await chooseAnew(file)
  await bothOpen.waitFor()
  assert.deepEqual(wrong, [])
  await Promise.all([context.close(), supervisor.context.close()])
  await world.cluster.vigie('entry', 'withdraw', id, '--reason', 'end of the test')
})

test('a row fills the desk, is not settled by another person’s passport or name, and is not left without a question', async () => {
  const { page, context, wrong } = await seated('manifest.khady')
  const warnsOfReload = () => page.evaluate(() => !dispatchEvent(new Event('beforeunload', { cancelable: true })))
  const scanPassport = (name) => scan(page, `${makeZone(name, 'U0194382').join('\n')}\n`)
  await page.getByLabel('Nom et prénoms').fill('Xavier Quintrell')
  await open(page, 'Manifeste')
  await screen(page, 'Nom;Prénom;Date de naissance\nXOTAG;Binta;31/02/1990')
  await page.getByRole('link', { name: 'Contrôler au guichet' }).click()
  await press(page.getByRole('dialog', { name: 'n’a pas été cherchée' }), 'Continuer quand même')
  await page.getByText('Nº 1 du manifeste').waitFor()
  assert.equal(await page.getByLabel('Nom et prénoms').inputValue(), 'Binta XOTAG')
  await scanPassport('XOTAG<<MOUSSA')
  await page.getByRole('heading', { name: 'Aucune piste' }).waitFor()
  assert.doesNotMatch(await page.locator('#searched').innerText(), /Binta/)
  await press(page, 'Voyageur suivant')
  assert.equal(await warnsOfReload(), true)
  await press(page, 'Menu')
  await press(page, 'Se déconnecter')
  await press(page.getByRole('dialog').filter({ hasText: '1 voyageur du manifeste reste à traiter' }), 'Revenir')

  async function takeToDesk() {
    await open(page, 'Manifeste')
    await page.getByRole('link', { name: 'Contrôler au guichet' }).click()
    await page.getByText('Nº 1 du manifeste').waitFor()
  }
  await takeToDesk()
  await page.getByLabel('Nom et prénoms').fill('Xavier Quintrell')
  await press(page, 'Chercher')
  await press(page, 'Voyageur suivant')
  await takeToDesk()
  await scanPassport('XOTAG<<BINTA')
  await press(page, 'Retour au manifeste')
  await page.getByRole('status').getByText('Plus personne à traiter').waitFor()
  assert.equal(await warnsOfReload(), false)
  assert.doesNotMatch(await page.evaluate(() => JSON.stringify([localStorage, sessionStorage])), /XOTAG/i)
  assert.deepEqual(wrong, [])
  await context.close()
})

test('an administrator on a tablet sees every screen, photos and actions, day-first dates and exact counts', async () => {
  const { page, context, wrong } = await seated('manifest.bineta', { role: 'administrator', viewport: sizes.tablet })
  const listHidden = () => page.locator('.screens a').evaluateAll((links) => links.filter((link) => {
    const [box, row] = [link.getBoundingClientRect(), link.closest('nav > div').getBoundingClientRect()]
    return box.left < row.left - 1 || box.right > Math.min(row.right, innerWidth) + 1
  }).map((link) => link.innerText))
  await open(page, 'Personnes')
  const row = page.getByRole('row', { name: wanted })
  await row.locator('img').evaluate((photo) => photo.decode())
  assert.match(await row.innerText(), /12\/08\/1974\s+SPECIMEN\s+Interpeller[^]*01\/02\/\d{4}/)
  for (const width of [600, 736, 1024, 1280, 800]) {
    await page.setViewportSize({ width, height: 1000 })
    assert.deepEqual(await listHidden(), [], `at ${width} px`)
  }
  await accessible(page, 'the list')
  await shot(page, 'office-list-tablet')

  await page.setViewportSize(sizes.phone)
  await shot(page, 'office-list-phone')
  await page.getByRole('button', { name: 'Plus', exact: true }).click()
  assert.deepEqual(await listHidden(), [])
  await shot(page, 'office-list-phone-unfolded')
  await page.setViewportSize(sizes.tablet)

  await open(page, 'Rapports')
  const readSearches = async () => Number((await page.getByRole('row').nth(1).getByRole('cell').first().innerText()).replace(/\D/g, ''))
  await page.getByText('Nombres exacts').first().waitFor()
  const exact = await readSearches()
  assert.equal(exact, (await world.cluster.vigie('statistics', '--exact')).rows.at(-1).searches)
  await shot(page, 'office-figures-tablet')
  await page.getByLabel('Arrondir, pour publier').check()
  await page.getByText('≈ Chaque nombre est arrondi').waitFor()
  assert.equal(await readSearches(), Math.round(exact / 5) * 5)

  // A date that is none must not pass for a key without an end.
  await open(page, 'Réglages')
  await page.getByRole('tab', { name: 'Clés d’API' }).click()
  await page.getByRole('button', { name: 'Ajouter une clé', exact: true }).click()
  const dialog = page.getByRole('dialog')
  const year = new Date().getUTCFullYear() + 1
  await dialog.getByLabel('Nom', { exact: true }).fill('portique')
  await dialog.getByPlaceholder('jj/mm/aaaa').fill(`30/02/${year}`)
  await dialog.getByRole('button', { name: 'Créer la clé' }).click()
  await dialog.getByText('Écrivez la date ainsi').waitFor()
  await dialog.getByPlaceholder('jj/mm/aaaa').fill(`3/2/${year}`)
  const sent = page.waitForRequest((request) => request.url().endsWith('/v1/keys') && request.method() === 'POST')
  await dialog.getByRole('button', { name: 'Créer la clé' }).click()
  assert.match((await sent).postDataJSON().expires_at, new RegExp(`^${year}-02-03T`))
  await page.locator('.secret').waitFor()
  assert.equal((await world.cluster.vigie('key', 'list')).items.filter((key) => key.label === 'portique').length, 1)
  assert.deepEqual(wrong, [])
  await context.close()
})
