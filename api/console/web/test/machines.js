// The machines of a country, and its partners.
import assert from 'node:assert/strict'
import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { test } from 'node:test'
import { accessible, shot } from './browser.js'
import { Cluster } from './cluster.js'
import { acceptCosts } from './costs.js'
import { admin, pictures, press } from './officeseat.js'
import { world } from './world.js'

await world.cluster.ensureSecondNode()

test('nodes: who leads and how old each list is; face search stops and resumes everywhere', async () => {
  const { page, context, wrong } = await admin('Machines')
  await page.getByRole('row', { name: /dakar-1/ }).getByText('Répond').waitFor()
  await page.getByText('Ce serveur n’a aucune sauvegarde vérifiée.').waitFor()
  await page.getByText('qui vole la machine peut lire la liste').waitFor()
  await press(page, 'Suspendre partout')
  await page.getByLabel('Motif').fill('Essai de l’arrêt')
  await page.getByRole('dialog').getByRole('button', { name: 'Suspendre partout' }).click()
  await page.getByText('Elle est suspendue partout.').waitFor()
  await pictures(page, 'nodes')
  await press(page, 'Reprendre partout')
  await page.getByLabel('Motif').fill('Fin de l’essai')
  await page.getByRole('dialog').getByRole('button', { name: 'Reprendre partout' }).click()
  await page.getByText('Elle est en service sur tous les serveurs.').waitFor()
  await press(page, 'Ajouter un serveur')
  await press(page, 'Donner un jeton')
  assert.match(await page.locator('.secret').innerText(), /^vigie join --token /)
  await press(page, 'C’est noté')
  await press(page, 'Inviter un poste')
  await page.getByLabel('Nom du poste').fill('kidira')
  await page.getByLabel('Adresses des serveurs').fill('sn1.example:8445')
  await press(page, 'Inviter')
  assert.match(await page.locator('.secret').innerText(), /^vigie-run --start join --no-key --host HOST --feed vigie-post1/)
  await press(page, 'C’est noté')
  await press(page, 'Remplacer la machine de kidira')
  await page.getByText('Le travail non transmis').waitFor()
  await press(page, 'Inviter')
  assert.match(await page.locator('.secret').innerText(), /--feed vigie-post1/)
  await press(page, 'C’est noté')
  await page.getByRole('row', { name: /kidira/ }).getByText('Invité').waitFor()
  assert.deepEqual(wrong, [])
  await context.close()
})

test('a partner is added by its card, and sees what the policy says and no more', async () => {
  const gambia = await Cluster.neighbour('GMB', 'Farafenni')
  try {
    if (!(await world.cluster.vigie('country', 'show')).set_up) await world.cluster.card()
    const [card, , fingerprint] = await gambia.card()
    await world.cluster.entry({ names: [{ kind: 'primary', full: 'Lamin SANNEH' }], births: [{ date: '1977' }], releasable_to: ['GMB'] })
    const { page, context, wrong } = await admin('Partenaires')
    await press(page, 'Ajouter un partenaire')
    const dialog = page.getByRole('dialog')
    await dialog.getByLabel('Sa carte').fill(await readFile(card, 'utf8'))
    await dialog.getByLabel(/^Code de contrôle/).fill(fingerprint)
    await accessible(page, 'new partner')
    await dialog.getByRole('button', { name: 'Ajouter un partenaire' }).click()
    await page.getByText('Aucun partage ne lui est accordé.').waitFor()
    await page.getByText('Il n’a pas ajouté la carte de ce pays').waitFor()
    await pictures(page, 'partners-obstacles')
    await press(page, 'Modifier ce que voit : Gambie'.replace(' :', '\u202f:'))
    await page.getByLabel('Noms, naissance, nationalité').check()
    await press(page, 'Enregistrer')
    await page.getByRole('row', { name: /Gambie.*Noms, naissance/ }).waitFor()
    await world.cluster.vigie('user', 'add', 'douane', '--role', 'officer', '--service', 'Douanes')
    acceptCosts(page)
    await press(page, 'Ajouter une règle entre services')
    await dialog.getByLabel('Qui voit').selectOption('Douanes')
    await dialog.getByLabel('Noms, naissance, nationalité').check()
    await accessible(page, 'a rule between services')
    await dialog.getByRole('button', { name: 'Enregistrer' }).click()
    await page.getByRole('row', { name: /Douanes.*Noms, naissance/ }).waitFor()
    await pictures(page, 'partners')

    await press(page, 'Installer un certificat signé')
    const file = join(world.cluster.dir, 'again.txt')
    await writeFile(file, await dialog.locator('pre').innerText())
    await world.cluster.vigie('country', 'sign', file, '--with', join(world.cluster.dir, 'country.key'))
    await dialog.getByLabel('Le même, signé').fill(await readFile(file, 'utf8'))
    await dialog.getByRole('button', { name: 'Installer un certificat signé' }).click()
    await dialog.waitFor({ state: 'detached' })

    await page.getByRole('navigation').getByRole('link', { name: 'Personnes' }).click()
    await page.getByRole('link', { name: 'Lamin SANNEH' }).click()
    const preview = page.getByRole('region', { name: 'Ce que d’autres en verraient' })
    for (const viewer of ['/Douanes', 'GMB']) {
      await preview.getByLabel('Qui').selectOption(viewer)
      await preview.getByText('Il verrait ceci').waitFor()
      assert.match(await preview.innerText(), /Lamin SANNEH/)
      assert.doesNotMatch(await preview.innerText(), /Made up/, `the case is not granted to ${viewer}`)
    }
    await press(page, 'Lui montrer davantage de cette fiche')
    await dialog.getByLabel('L’affaire').check()
    await dialog.getByLabel('Motif').fill('Piste confirmée à Farafenni')
    await accessible(page, 'a disclosure')
    await dialog.getByRole('button', { name: 'Montrer' }).click()
    await page.getByRole('row', { name: /Piste confirmée à Farafenni/ }).waitFor()
    await accessible(page, 'preview')
    await shot(page, 'office-preview', { fullPage: true })
    await page.getByRole('navigation').getByRole('link', { name: 'Partenaires' }).click()
    await page.getByText('Montré en plus, fiche par fiche').click()
    await page.getByRole('row', { name: /Piste confirmée à Farafenni/ }).getByRole('button', { name: 'Ne plus montrer' }).click()
    await dialog.getByLabel('Motif').fill('Enquête close')
    await dialog.getByRole('button', { name: 'Ne plus montrer' }).click()
    await page.getByText('Rien : les partenaires'.replace(' :', '\u202f:')).waitFor()
    assert.deepEqual(wrong, [])
    await context.close()
  } finally {
    await gambia.close()
  }
})
