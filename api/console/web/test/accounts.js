// Accounts, and the import of a list.
import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { test } from 'node:test'
import { accessible, press, shot } from './browser.js'
import { portraits } from './cluster.js'
import { acceptCosts } from './costs.js'
import { admin, pictures } from './officeseat.js'
import { held, world } from './world.js'

test('accounts: a new officer gets a password that works once; a disabled one is refused', async () => {
  const { page, context, wrong } = await admin('Réglages')
  await press(page, 'Ajouter un compte')
  await page.getByRole('dialog').getByLabel('Identifiant').fill('Nouvel Agent')
  await press(page, 'Créer le compte')
  await page.getByText('Minuscules, chiffres, point ou tiret.').first().waitFor()
  await page.getByRole('dialog').getByLabel('Identifiant').fill('sira.ba')
  await accessible(page, 'new account')
  await press(page, 'Créer le compte')
  const password = await page.locator('.secret').innerText()
  await press(page, 'C’est noté')
  const enters = () => page.evaluate(async (password) => {
    for (;;) {
      const { status } = await fetch('/v1/sessions', { method: 'POST', credentials: 'omit', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify({ login: 'sira.ba', password }) })
      if (status !== 503) return status
    }
  }, password)
  assert.equal(await enters(), 201)
  assert.equal(await page.getByRole('button', { name: 'Rétablir la consultation' }).count(), 0)
  await press(page, 'Modifier le compte sira.ba')
  await page.getByRole('button', { name: 'Consultation suspendue sur un autre serveur' }).click()
  await page.getByRole('dialog').getByLabel('Motif').fill('Revue de la liste à ma demande')
  await accessible(page, 'lifting a stop')
  await press(page, 'Rétablir la consultation')
  await page.getByRole('row', { name: /sira.ba/ }).getByText('Consultation rétablie le').waitFor()
  await press(page, 'Modifier le compte sira.ba')
  await page.getByLabel('Bloquer ce compte').check()
  await press(page, 'Enregistrer')
  await page.getByRole('row', { name: /sira.ba/ }).getByText('Bloqué').waitFor()
  assert.equal(await enters(), 401)
  await press(page, 'Modifier le compte sira.ba')
  await page.getByRole('dialog').getByLabel('Poste', { exact: true }).fill('Kidira')
  const sent = page.waitForRequest((r) => r.method() === 'PATCH')
  await press(page, 'Enregistrer')
  assert.deepEqual((await sent).postDataJSON(), { post: 'Kidira' }, 'what others changed meanwhile stays')
  await page.getByRole('dialog').waitFor({ state: 'detached' })
  await pictures(page, 'accounts')
  await page.getByRole('tab', { name: 'Clés d’API' }).click()
  await press(page, 'Ajouter une clé')
  await page.getByLabel('Nom', { exact: true }).fill('Lecteur de Kidira')
  await press(page, 'Créer la clé')
  assert.match(await page.locator('.secret').innerText(), /^vk_/)
  await press(page, 'C’est noté')
  await pictures(page, 'keys')
  await press(page, 'Révoquer la clé Lecteur de Kidira')
  await press(page, 'Révoquer')
  await page.getByRole('row', { name: /Lecteur de Kidira/ }).getByText('Révoquée').waitFor()
  assert.deepEqual(wrong, [])
  await context.close()
})

test('a list is checked before anything is written, and can be undone', async () => {
  const { page, context, wrong } = await admin('Imports')
  const csv = 'NOM;PRENOMS;NAISSANCE;MESURE;MOTIF;MANDAT;DOSSIER;PHOTO\nSANÉ;Lamine;12/04/1986;arrestation;Trafic;M 1;D-1;lamine.jpg\nTOURÉ;;1990;refus;Trafic;M 2;D-2;\n;;;refus;Trafic;M 3;D-3;\n'
  const buffer = Buffer.from(`Liste de mars\n\n${csv}`.replace('1986;', '1986 00:00;'), 'latin1')
  await page.setInputFiles('input[type=file]', { name: 'liste.csv', mimeType: 'text/csv', buffer })
  await press(page, 'Vérifier, sans rien écrire')
  await page.getByText(/faute de photo\s: 4\./).waitFor()
  await page.getByLabel('Choisir des photos ou un zip')
    .setInputFiles({ name: 'Lamine.JPG', mimeType: 'image/jpeg', buffer: await readFile(portraits[3]) })
  await page.getByText('faute de photo').waitFor({ state: 'detached' })
  await pictures(page, 'import')
  await press(page, 'Vérifier, sans rien écrire')
  await page.getByText('2 lignes sont bonnes').waitFor()
  await page.getByRole('row', { name: /^6 .*À corriger/ }).waitFor()
  const names = async () => (await world.cluster.vigie('entry', 'list')).items.filter((e) => e.status === 'active').map((e) => e.names[0]?.full)
  assert.ok(!(await names()).includes('Lamine SANÉ'), 'a check writes nothing')
  await pictures(page, 'import-checked')
  const go = await held(page, (u) => u.pathname.startsWith('/v1/imports/'))
  await press(page, 'Écrire 2 fiches')
  await press(page, 'Arrêter')
  await page.getByText('Une partie de la liste est peut-être déjà écrite.').waitFor()
  assert.equal(await page.getByText('Rien n’est encore écrit').count(), 0)
  go()
  await press(page, 'Reprendre l’écriture')
  await page.getByText('2 lignes écrites').waitFor()
  assert.ok((await names()).includes('Lamine SANÉ'))
  await pictures(page, 'import-written')
  await press(page, 'Défaire cet import')
  await page.getByLabel('Motif').fill('Mauvaise liste')
  acceptCosts(page)
  await press(page, 'Défaire l’import')
  await page.getByText('2 lignes défaites').waitFor()
  assert.ok(!(await names()).includes('Lamine SANÉ'))
  await press(page, 'Choisir un autre fichier')
  await page.getByRole('row', { name: /liste.csv.*déjà défaites\s: 2/ }).waitFor()
  await pictures(page, 'import-file')
  assert.deepEqual(wrong, [])
  await context.close()
})

test('a long list shows how far it is, can be stopped, and goes on', async () => {
  const { page, context, wrong } = await admin('Imports')
  const lines = Array.from({ length: 230 }, (_, i) => `WXIMPORT;N${i.toString(16)};1980;arrestation;Trafic;M;L-${i}`)
  // The node takes its time with the second part.
  let parts = 0
  let go
  const held = new Promise((ok) => (go = ok))
  await page.route((u) => u.pathname.startsWith('/v1/imports/entries-'), async (route) => {
    if (++parts === 2) await held
    await route.continue()
  })
  await page.setInputFiles('input[type=file]', { name: 'longue.csv', mimeType: 'text/csv', buffer: Buffer.from(['NOM;PRENOMS;NAISSANCE;MESURE;MOTIF;MANDAT;DOSSIER', ...lines].join('\n')) })
  await press(page, 'Vérifier, sans rien écrire')
  await page.getByText('100 lignes sur 230').waitFor()
  assert.equal(await page.getByRole('progressbar').getAttribute('max'), '230')
  await accessible(page, 'import under way')
  await shot(page, 'office-import-progress')
  await press(page, 'Arrêter')
  await page.getByText('Vérification interrompue').waitFor()
  go()
  await press(page, 'Vérifier, sans rien écrire')
  await page.getByText('230 lignes sont bonnes').waitFor()
  assert.ok(parts >= 5, `${parts} parts were sent`)
  assert.deepEqual(wrong, [])
  await context.close()
})
