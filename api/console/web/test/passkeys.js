// Passkeys, with Chromium's own virtual authenticator. Browsers take none at an IP address:
// the console is opened at localhost.
import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { accessible, browse, shot, sizes, tablet } from './browser.js'
import { Cluster, portraits } from './cluster.js'

const password = 'une longue phrase de poste'
const cluster = await Cluster.make('SEN', (c) => c.add('rosso-1', ['init'], ['faces.engine=off', 'node.post=Rosso', 'sign_in.domain=localhost']))
let browser
after(async () => {
  await browser?.close()
  await cluster.close()
})
await cluster.vigie('settings', 'set', 'sign_in.both=supervisor')
browser = await browse(portraits[0], cluster.dir)
const url = cluster.url().replace('127.0.0.1', 'localhost')

/** A tablet that knows its user by a finger. */
async function device(options) {
  const t = await tablet(browser, url, options)
  const cdp = await t.context.newCDPSession(t.page)
  await cdp.send('WebAuthn.enable')
  const { authenticatorId } = await cdp.send('WebAuthn.addVirtualAuthenticator', {
    options: { protocol: 'ctap2', transport: 'internal', hasResidentKey: true, hasUserVerification: true, isUserVerified: true, automaticPresenceSimulation: true },
  })
  const press = (name) => t.page.getByRole('button', { name, exact: true }).click()
  const fill = (label, value) => t.page.getByLabel(label, { exact: true }).fill(value)
  return { ...t, press, fill, keys: async () => (await cdp.send('WebAuthn.getCredentials', { authenticatorId })).credentials, finger: (isUserVerified) => cdp.send('WebAuthn.setUserVerified', { authenticatorId, isUserVerified }) }
}

async function begin({ press, fill }, login, role) {
  await fill('Identifiant', login)
  await fill('Mot de passe', await cluster.user(login, role))
  await press('Se connecter')
  await fill('Nouveau mot de passe', password)
  await fill('Le nouveau, encore une fois', password)
  await press('Enregistrer et continuer')
}

test('an officer signs in and unlocks with a passkey', async () => {
  const d = await device()
  const { page, press, fill } = d
  await begin(d, 'awa.passe', 'officer')
  await press('Menu')
  await press('Mes clés d’accès')
  const dialog = page.getByRole('dialog')
  await dialog.getByText('Aucune clé d’accès pour ce compte.').waitFor()
  await accessible(page, 'the dialog of passkeys')
  await fill('Nom de l’appareil', 'tablette de Rosso')
  await fill('Votre mot de passe', 'pas celui-ci, non')
  await press('Ajouter une clé d’accès')
  await dialog.getByText('Identifiant ou mot de passe incorrect.').waitFor()
  await fill('Votre mot de passe', password)
  await press('Ajouter une clé d’accès')
  await dialog.getByText('Clé ajoutée.').waitFor()
  await dialog.getByText('tablette de Rosso', { exact: true }).waitFor()
  await shot(page, 'passkeys')
  assert.equal((await d.keys()).length, 1)
  await press('Fermer')

  await press('Verrouiller l’écran')
  await page.getByRole('heading', { name: 'Écran verrouillé' }).waitFor()
  await d.finger(false)
  await press('Utiliser une clé d’accès')
  await page.getByText('Aucune clé d’accès n’a répondu.').waitFor()
  await d.finger(true)
  await press('Utiliser une clé d’accès')
  await page.getByRole('heading', { name: 'Voyageur' }).waitFor()

  await press('Menu')
  await press('Se déconnecter')
  await page.getByRole('heading', { name: 'Connexion' }).waitFor()
  await accessible(page, 'the sign-in with passkeys')
  await press('Utiliser une clé d’accès')
  await page.getByRole('heading', { name: 'Voyageur' }).waitFor()

  await press('Menu')
  await press('Mes clés d’accès')
  await press('Retirer tablette de Rosso')
  await dialog.getByText('Clé retirée').waitFor()
  await press('Fermer')
  await press('Se déconnecter')
  await press('Utiliser une clé d’accès')
  await page.getByText('Identifiant ou mot de passe incorrect.').waitFor()
  assert.deepEqual(d.wrong, [])
  await d.context.close()
})

test('where both are asked for, a passkey comes first, then the password and it', async () => {
  const d = await device({ viewport: sizes.desktop })
  const { page, press, fill } = d
  await begin(d, 'binta.passe', 'supervisor')
  await page.getByRole('heading', { name: 'Ajoutez une clé d’accès' }).waitFor()
  await accessible(page, 'a passkey is due')
  await fill('Nom de l’appareil', 'clé bleue')
  await fill('Votre mot de passe', password)
  await press('Ajouter une clé d’accès')
  await page.getByRole('heading', { name: 'Aujourd’hui' }).waitFor()
  await press('Menu')
  await press('Se déconnecter')
  await fill('Identifiant', 'binta.passe')
  await fill('Mot de passe', password)
  await press('Se connecter')
  await page.getByRole('heading', { name: 'Aujourd’hui' }).waitFor()

  // The device is lost: an administrator takes the key away, and the session ends.
  const boss = await device({ viewport: sizes.desktop })
  await begin(boss, 'chef.passe', 'administrator')
  await boss.page.getByRole('link', { name: 'Réglages' }).click()
  await boss.press('Modifier le compte binta.passe')
  await boss.press('Retirer clé bleue')
  await boss.page.getByRole('button', { name: 'Retirer clé bleue' }).waitFor({ state: 'detached' })
  await page.reload()
  await page.getByRole('heading', { name: 'Connexion' }).waitFor()
  assert.deepEqual([...d.wrong, ...boss.wrong], [])
  await Promise.all([d.context.close(), boss.context.close()])
})
