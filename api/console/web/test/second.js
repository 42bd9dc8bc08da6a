// The second line: what waits for it, and what it decides, together with the first.
import assert from 'node:assert/strict'
import { join } from 'node:path'
import { test } from 'node:test'
import { accessible, fits, shot, sizes } from './browser.js'
import { Cluster, portraits } from './cluster.js'
import { chooseInMenu, findRow, findVerdict, openTab } from './stop.js'
import { enterZone } from './wedge.js'
import { fr, password, seated, until, wanted, world } from './world.js'

await world.cluster.ensureSecondNode()

const lines = 'P<UTOWXOHALT<<ZERBINETTA<<<<<<<<<<<<<<<<<<<<\nL898902C36UTO7408122F1204159ZE184226B<<<<<10'
const desktop = { viewport: sizes.desktop, hasTouch: false }

/** Searches a name and waits for the answer. */
async function search(page, name) {
  await page.getByLabel('Nom et prénoms').fill(name)
  await page.getByLabel('Nom et prénoms').press('Enter')
  await page.getByRole('heading', { name: /piste/ }).first().waitFor()
}
const next = (page) => page.getByRole('button', { name: 'Voyageur suivant' }).click()

/** The second line's screen. */
async function second(login, options = desktop) {
  const t = await seated(login, { role: 'supervisor', ...options })
  await t.page.getByRole('link', { name: 'Deuxième ligne' }).click()
  await t.page.getByText('Cette liste se tient à jour').waitFor()
  return t
}

test('whoever has several screens goes from one to the other, and an officer has no queue', async () => {
  const { page, context, wrong } = await second('binta')
  assert.equal(await page.evaluate(() => document.activeElement?.tagName), 'H1')
  await page.reload()
  await page.getByRole('heading', { name: 'deuxième ligne' }).waitFor()
  await page.getByRole('button', { name: 'Menu' }).click()
  await page.getByRole('button', { name: 'English' }).click()
  await page.getByRole('heading', { name: 'the second line' }).waitFor()
  await page.keyboard.press('Escape')
  assert.equal(await page.evaluate(() => document.activeElement?.getAttribute('aria-expanded')), 'false', 'the focus is on the menu’s button')
  await page.getByRole('link', { name: 'Hit reports' }).click()
  await page.getByRole('heading', { name: 'Received: our entries abroad' }).waitFor()
  await accessible(page, 'hit reports')
  await page.getByRole('link', { name: 'Traveller', exact: true }).click()
  await page.getByRole('heading', { name: 'Traveller' }).waitFor()
  assert.deepEqual(wrong, [])
  await context.close()

  const officer = await seated('moussa')
  assert.equal(await officer.page.getByRole('link', { name: 'Deuxième ligne' }).count(), 0)
  await officer.page.evaluate(() => (location.hash = '#/second'))
  await officer.page.getByRole('heading', { name: fr.form }).waitFor()
  assert.equal(await officer.page.evaluate(() => fetch('/v1/adjudications').then((r) => r.status)), 403)
  await officer.context.close()
})

test('an officer and the second line make a hit together; one person alone does not', async () => {
  const supervisor = await second('binta')
  const officer = await seated('moussa')
  await search(officer.page, wanted)
  await officer.page.getByRole('button', { name: 'Même personne' }).tap()
  await officer.page.getByRole('button', { name: 'Enregistrer le verdict' }).tap()
  await officer.page.getByText('Choisissez au moins une raison.').waitFor()
  await officer.page.getByLabel('Visage comparé').check()
  await accessible(officer.page, 'verdict')
  await shot(officer.page, 'verdict')
  await officer.page.getByRole('button', { name: 'Enregistrer le verdict' }).tap()
  await officer.page.getByText('Il faut deux confirmations').waitFor()
  await accessible(officer.page, 'verdict given')
  await shot(officer.page, 'verdict-given')

  // It comes by itself.
  const { page } = supervisor
  const row = findRow(page, 'Seconde confirmation attendue')
  await row.waitFor()
  await page.setViewportSize(sizes.phone)
  await shot(page, 'queue-phone')
  await page.setViewportSize(sizes.desktop)
  await page.locator('.screens .count').waitFor()
  await accessible(page, 'queue')
  await shot(page, 'queue-desktop')
  await page.route(/\/photo\?/, (route) => route.abort(), { times: 1 }) // a poor link
  await row.click()
  await page.getByRole('heading', { name: wanted, level: 3 }).waitFor()
  await page.getByText('La photo de la liste n’est pas arrivée').waitFor()
  await page.getByRole('button', { name: 'Réessayer' }).click()
  await page.waitForFunction(() => [...document.querySelectorAll('.frame img')].some((i) => i.naturalWidth > 0))
  // By keyboard alone.
  await page.keyboard.press('Alt+2')
  await page.keyboard.press('Space')
  await accessible(page, 'record')
  await fits(page, 'record')
  await shot(page, 'record-desktop', { fullPage: true })
  await page.keyboard.press('Enter')
  await page.locator('.record [data-order=act]', { hasText: 'Interpeller' }).waitFor()
  await openTab(page, 'Déroulement')
  await findVerdict(page).nth(1).waitFor()
  assert.match((await findVerdict(page).allInnerTexts()).join(), /Agent[^]*Rosso[^]*Vous/)
  assert.deepEqual([...supervisor.wrong, ...officer.wrong], [])
  await officer.context.close()

  // The same person twice is one person.
  await page.getByRole('link', { name: 'Voyageur', exact: true }).click()
  await search(page, wanted)
  const confirm = async () => {
    await page.keyboard.press('Alt+2')
    await page.keyboard.press('Space')
    await page.keyboard.press('Enter')
  }
  await confirm()
  await page.getByText('Il faut deux confirmations').waitFor()
  await page.getByRole('button', { name: 'Changer de verdict' }).click()
  await confirm()
  await page.getByText('Vous avez déjà confirmé').waitFor()
  await supervisor.context.close()
})

test('a discreet alert reaches the second line, and the officer learns nothing', async () => {
  const supervisor = await second('binta', { viewport: sizes.tablet, colorScheme: 'dark' })
  const officer = await seated('moussa')
  await search(officer.page, 'Quirinella Wxowatch')
  await officer.page.getByRole('heading', { name: 'Aucune piste' }).waitFor()
  assert.equal(await officer.page.locator('.verdict').count(), 0)
  await officer.context.close()
  await supervisor.page.getByText('Contrôle discret').first().waitFor()
  await accessible(supervisor.page, 'queue, dark')
  await shot(supervisor.page, 'queue-tablet-dark')
  // What is opened while the link is down is read when it is back.
  await supervisor.context.setOffline(true)
  await supervisor.page.getByText('Poste injoignable depuis').waitFor()
  await findRow(supervisor.page, 'Contrôle discret').first().click()
  await supervisor.context.setOffline(false)
  await supervisor.page.locator('.record').getByText('ne doit rien en remarquer').first().waitFor()
  await accessible(supervisor.page, 'discreet record, dark')
  await shot(supervisor.page, 'record-tablet-dark', { fullPage: true })
  await supervisor.page.getByRole('button', { name: 'Menu' }).click()
  await supervisor.page.getByRole('button', { name: 'Se déconnecter' }).click()
  await supervisor.page.getByRole('heading', { name: fr.title }).waitFor()
  assert.equal(new URL(supervisor.page.url()).hash, '', 'the address names no record')
  await supervisor.context.close()
})

test('a record that is opened again shows its entry as it is by then', async () => {
  const { id } = await world.cluster.entry({ names: [{ kind: 'primary', full: 'Wilhelmina Qxandor' }] })
  const { page, context, wrong } = await seated('binta', { role: 'supervisor', ...desktop })
  await search(page, 'Wilhelmina Qxandor')
  await page.getByRole('button', { name: 'Deuxième ligne' }).first().click()
  await page.getByText('Transmis à la deuxième ligne').waitFor()
  const open = async () => {
    await page.getByRole('link', { name: 'Deuxième ligne' }).click()
    await findRow(page, 'Wilhelmina Qxandor').click()
    await page.getByRole('heading', { name: 'Wilhelmina Qxandor', level: 3 }).waitFor()
  }
  await open()
  await world.cluster.vigie('entry', 'withdraw', id, '--reason', 'Erreur sur la personne')
  await world.cluster.vigie('entry', 'get', id, '--server', world.url) // this node knows
  await page.getByRole('link', { name: 'Voyageur', exact: true }).click()
  await open()
  await page.getByText('Cette fiche n’est plus active').waitFor()
  assert.deepEqual(wrong, [])
  await context.close()
})

test('an innocent traveller is known at the next post', async () => {
  const officer = await seated('moussa')
  const scan = async (heading) => {
    await enterZone(officer.page, lines)
    await officer.page.getByRole('button', { name: fr.search, exact: true }).click()
    await officer.page.getByRole('heading', { name: heading }).waitFor()
  }
  await scan(fr.lead)
  await officer.page.getByRole('button', { name: 'Autre personne' }).first().tap()
  await officer.page.getByLabel('Document examiné').check()
  await officer.page.getByRole('button', { name: 'Enregistrer le verdict' }).tap()
  await officer.page.getByText('présentez vos excuses').waitFor()
  assert.equal(await officer.page.getByText('laissez passer').count(), 0, 'other leads may be open')
  await next(officer.page)

  const { page, context, wrong } = await second('binta', { viewport: sizes.phone })
  await findRow(page, 'Autre personne').first().click()
  await page.getByRole('button', { name: 'Éviter un futur arrêt à tort' }).click()
  await page.getByLabel('Numéros de ses documents').fill('L898902C3')
  await page.getByRole('textbox', { name: 'Raison' }).fill('retenue pour son seul nom')
  await accessible(page, 'clearance')
  await shot(page, 'clearance', { fullPage: true })
  // The first time nobody can tell whether it was written: it goes out again as the same request.
  const sent = []
  await page.route('**/clearance', (route) => {
    sent.push([route.request().headers()['idempotency-key'], route.request().postDataJSON().until])
    return sent.length > 1 ? route.continue() : route.fulfill({ status: 503, contentType: 'application/problem+json', headers: { 'Cache-Control': 'no-store' }, body: '{"status":503,"code":"outcome_unknown"}' })
  })
  await page.getByRole('button', { name: 'Enregistrer' }).click()
  await page.getByText('1 document connu').waitFor()
  assert.deepEqual(sent[1], sent[0])
  assert.match(sent[0][1], /T23:59:59Z$/, 'the last day counts too')
  // The entry has a photo, so the traveller's is asked for before the clearance counts.
  await scan(fr.more)
  await officer.page.locator('.lead').getByRole('button', { name: fr.open }).click()
  await officer.page.getByRole('button', { name: 'Fermer', exact: true }).click()
  await officer.page.getByLabel('Choisir une photo').setInputFiles(portraits[3])
  await officer.page.getByRole('heading', { name: 'Aucune piste' }).waitFor()
  await officer.page.getByText('déjà vérifié et écarté le').waitFor()
  await next(officer.page)
  await page.getByRole('button', { name: 'Révoquer la mise hors de cause' }).click()
  await page.getByRole('textbox', { name: 'Raison' }).fill('à la demande du voyageur')
  const cut = (route) => route.fulfill({ status: 503, contentType: 'application/problem+json', headers: { 'Cache-Control': 'no-store' }, body: '{"status":503,"code":"no_leader"}' })
  await page.route('**/clearance/withdraw', cut)
  await page.getByRole('button', { name: 'Révoquer la mise hors de cause' }).click()
  await page.getByText('rien n’a été enregistré').waitFor()
  await page.unroute('**/clearance/withdraw', cut)
  await page.getByRole('button', { name: 'Révoquer la mise hors de cause' }).click()
  await page.getByRole('button', { name: 'Éviter un futur arrêt à tort' }).waitFor()
  assert.deepEqual(wrong, [])
  await context.close()
  await officer.context.close()
})

test('a verdict outlives a lost node and a post that is cut off, and the queue misses nothing', async () => {
  const supervisor = await second('binta')
  const officer = await seated('moussa')
  const pass = () => officer.page.getByRole('button', { name: 'Deuxième ligne' }).first().tap()
  await search(officer.page, wanted)
  await world.cluster.stop(0)
  await pass()
  await officer.page.getByText('Le verdict partira de lui-même').waitFor()
  await supervisor.page.getByText('la liste reprendra où elle en était').waitFor()
  const waiting = await supervisor.page.locator('[data-group=waiting]').count()
  await world.cluster.run(0)
  await officer.page.getByText('Transmis à la deuxième ligne').waitFor()
  await supervisor.page.locator('[data-group=waiting]').nth(waiting).waitFor()

  await next(officer.page)
  await search(officer.page, wanted)
  await world.cluster.stop(1)
  await officer.page.getByText('Sans liaison depuis').waitFor()
  await supervisor.page.getByText('Sans liaison depuis').waitFor()
  await supervisor.page.locator('[data-group=waiting]').first().click()
  await supervisor.page.locator('.record').getByText('par téléphone ou par radio').waitFor()
  await pass()
  await officer.page.getByText('Gardé à ce poste').waitFor()
  await accessible(officer.page, 'verdict kept')
  await shot(officer.page, 'verdict-kept')
  await world.cluster.run(1)
  await supervisor.page.locator('[data-group=waiting]').nth(waiting + 1).waitFor()
  // Others may have come meanwhile: the newest of a priority is last.
  await until(async () => {
    await supervisor.page.locator('[data-group=waiting]', { hasText: wanted }).last().click()
    await openTab(supervisor.page, 'Déroulement')
    return supervisor.page.getByText('Enregistré d’abord au poste').waitFor({ timeout: 5000 }).then(() => true, () => false)
  }, 'the verdict that was kept is not in the queue')
  await officer.context.close()
  await supervisor.context.close()
})

test('a verdict outlives the session that it was given in', async () => {
  const { page, context } = await seated('moussa', desktop)
  await search(page, wanted)
  await page.route('**/v1/adjudications', (route) => route.abort())
  const sent = page.waitForRequest('**/v1/adjudications')
  await page.getByRole('button', { name: 'Deuxième ligne' }).first().click()
  await sent
  await page.evaluate(() => fetch('/v1/sessions/current', { method: 'DELETE' }))
  await page.getByText('1 verdict de moussa n’est pas encore parti').waitFor()
  await accessible(page, 'signed out with a verdict')
  await page.unroute('**/v1/adjudications')
  // The node has not heard of the new session yet.
  await page.route('**/v1/adjudications', (route) => route.fulfill({ status: 503, contentType: 'application/problem+json', headers: { 'Cache-Control': 'no-store' }, body: '{"status":503,"code":"index_not_reached"}' }), { times: 1 })
  await page.getByLabel(fr.login, { exact: true }).fill('moussa')
  await page.getByLabel(fr.password, { exact: true }).fill(password)
  await page.getByRole('button', { name: fr.signin, exact: true }).click()
  await page.getByText('Transmis à la deuxième ligne').waitFor()
  await context.close()
})

test('several candidates are ruled out by one word', async () => {
  for (const full of ['Xaviera Tchombwano', 'Xaviera Tchombwanou']) await world.cluster.entry({ names: [{ kind: 'primary', full }] })
  const { page, context } = await seated('moussa')
  await search(page, 'Xaviera Tchombwano')
  assert.equal(await page.locator('.card').count(), 2)
  let sent = 0
  page.on('request', (r) => (sent += r.url().endsWith('/v1/adjudications')))
  for (const card of await page.locator('.card').all()) { // whoever says it at each of them says it once
    await card.getByRole('button', { name: 'Autre personne' }).tap()
    await card.getByLabel('Vaut aussi pour l’autre piste').check()
  }
  await page.getByLabel('Entretien').first().check()
  await page.getByRole('button', { name: 'Enregistrer le verdict' }).first().tap()
  await page.getByText('présentez vos excuses').nth(1).waitFor()
  assert.equal(sent, 2)
  await context.close()
})

test('an administrator gives a court the file on a hit, which can be checked anywhere', async () => {
  const { page, context, wrong } = await seated('fatou.admin', { role: 'administrator', ...desktop })
  await page.getByRole('link', { name: 'Deuxième ligne' }).click()
  await page.locator('a.entry[data-group=held]').first().click()
  await chooseInMenu(page, 'Dossier pour la justice')
  await page.getByLabel('Destinataire').fill('Tribunal de Dakar')
  await page.getByLabel('Motif').fill('réquisition 112/2026')
  await accessible(page, 'file for a court')
  const coming = page.waitForEvent('download')
  await page.getByRole('button', { name: 'Écrire le dossier' }).click()
  const file = join(world.cluster.dir, 'dossier.zip')
  await (await coming).saveAs(file)
  await world.cluster.vigie('audit', 'verify', file)
  assert.deepEqual(wrong, [])
  await context.close()
})

test('an administrator gives a court what the logs of all nodes say of a day', async () => {
  const { page, context, wrong } = await seated('fatou.admin', { role: 'administrator', ...desktop })
  await page.getByRole('link', { name: 'Journal', exact: true }).click()
  await page.getByRole('tab', { name: 'Extrait pour la justice' }).click()
  await page.getByLabel('Destinataire').fill('Tribunal de Dakar')
  await page.getByLabel('Motif').fill('réquisition 113/2026')
  await accessible(page, 'extract for a court')
  const coming = page.waitForEvent('download')
  await page.getByRole('button', { name: 'Écrire l’extrait' }).click()
  const file = join(world.cluster.dir, 'journal.zip')
  await (await coming).saveAs(file)
  await world.cluster.vigie('audit', 'verify', file)
  assert.deepEqual(wrong, [])
  await context.close()
})

test('what Mali finds out about an entry of Senegal comes to its owner, who acknowledges it', async () => {
  const mali = await Cluster.neighbour('MLI', 'Diboli')
  try {
    const [ours, theirs] = [await world.cluster.card(), await mali.card()]
    await world.cluster.vigie('partner', 'add', ...theirs)
    await mali.vigie('partner', 'add', ...ours)
    await world.cluster.share('MLI')
    const { id } = await world.cluster.entry({ names: [{ kind: 'primary', full: 'Ousmane Xamxalam' }], releasable_to: ['MLI'] })
    const there = await seated('mariam', { role: 'supervisor', at: mali })
    await until(async () => {
      await search(there.page, 'Ousmane Xamxalam')
      if (await there.page.locator('.card').count()) return true
      await there.page.getByRole('button', { name: 'Corriger' }).click()
    }, 'the entry has not come to Mali')
    await there.page.getByRole('button', { name: 'Menu' }).click()
    await there.page.locator('.bar').getByText(/Sénégal/).waitFor() // how old each country's list is
    await there.page.getByRole('button', { name: 'Menu' }).click()
    await there.page.getByRole('button', { name: 'Même personne' }).tap()
    await there.page.getByLabel('Entretien').check()
    await there.page.getByRole('button', { name: 'Enregistrer le verdict' }).tap()
    await there.page.getByText('Confirmé par une personne. Faites ce que la fiche demande').waitFor()

    const { page, context, wrong } = await seated('binta', { role: 'supervisor', ...desktop })
    await page.getByRole('link', { name: 'Avis entre pays' }).click()
    await page.getByText('Mali : Même personne').waitFor()
    await page.getByRole('button', { name: 'Voir la fiche' }).click()
    await page.getByRole('heading', { name: 'Ousmane Xamxalam' }).waitFor()
    await accessible(page, 'a report')
    await shot(page, 'reports-desktop')
    await page.setViewportSize(sizes.phone)
    await page.emulateMedia({ colorScheme: 'dark' })
    await shot(page, 'reports-phone-dark')
    await page.getByRole('button', { name: 'Accuser réception' }).click()
    await page.getByText('Accusé de réception le').waitFor()
    await there.page.getByRole('link', { name: 'Avis entre pays' }).click()
    await there.page.getByText('Lu par le partenaire le').waitFor()

    // The owner changes the entry, and then withdraws it.
    await world.cluster.vigie('entry', 'edit', id, '--set', 'action=refuse')
    await there.page.evaluate(() => (location.hash = '#/second'))
    await there.page.locator('a.entry').click()
    await there.page.getByText(/Consigne d’avant.*Signaler où.*Maintenant.*Refuser l’entrée/).waitFor()
    await world.cluster.vigie('entry', 'withdraw', id, '--reason', 'Mandat levé')
    await there.page.getByRole('heading', { name: 'Relâchez le voyageur' }).waitFor()
    assert.deepEqual([...wrong, ...there.wrong], [])
    await context.close()
    await there.context.close()
  } finally {
    await mali.close()
  }
})
