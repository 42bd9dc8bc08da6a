import assert from 'node:assert/strict'
import { test } from 'node:test'
import { accessible, shot, sizes } from './browser.js'
import { portraits } from './cluster.js'
import { seated, world } from './world.js'

// This release enrols nothing upside down and these nodes have one encoder, so those answers are added to the node's own.
test('an administrator follows the re-encoding, checks the stored photos and repairs one', async () => {
  const { id } = await world.cluster.entry({ names: [{ kind: 'primary', full: 'Awa Renversée' }] }, portraits[0])
  const { page, context } = await seated('ibou.fall', { role: 'administrator', viewport: sizes.desktop, hasTouch: false })
  const reencoding = { state: 'working', total: 10, done: 4, pending: 5, no_photo: 0, missing: 0, failed: 1, other_encoder: 0 }
  await page.route('**/v1/cluster', async (route) => {
    const response = await route.fetch()
    await route.fulfill({ response, json: { ...(await response.json()), second_encoder: { gallery: { templates: 4 }, reencoding } } })
  })
  await page.getByRole('navigation').getByRole('link', { name: 'Machines', exact: true }).click()
  await page.getByRole('tab', { name: 'Visages' }).click()
  const panel = page.getByRole('region', { name: 'Photos conservées' })
  await panel.getByText(/en cours.*4 sur 10/).waitFor()
  const check = () => panel.getByRole('button', { name: 'Chercher les photos à l’envers' }).click()
  await check()
  await panel.getByText(/Contrôle terminé\. Photos contrôlées\s: [1-9]\d*\. À revoir\s: 0/).waitFor()

  const face = '0192f0c1-4444-7abc-8def-0123456789ab'
  const found = { checked: 2, no_photo: 0, items: [{ entry_id: id, face_id: face, problem: 'upside_down' }] }
  await page.route('**/v1/faces/check*', (route) =>
    route.fulfill({ json: route.request().url().includes('cursor=more') ? found : { checked: 3, no_photo: 0, items: [], next: 'more' } }),
  )
  const repairs = []
  await page.route(`**/v1/entries/${id}/faces/${face}/repair`, (route) => {
    repairs.push(route.request().postDataJSON())
    return route.fulfill({ json: { id } })
  })
  await check()
  await panel.getByText('Photos contrôlées : 5. À revoir : 1').waitFor()
  await accessible(page, 'stored photos')
  await shot(page, 'office-stored-photos', { fullPage: true })
  assert.deepEqual(repairs, [])
  await panel.getByRole('button', { name: 'Remettre la photo à l’endroit' }).click()
  await page.getByRole('dialog').getByLabel('Motif').fill('enregistrée à l’envers')
  await page.getByRole('dialog').getByRole('button', { name: 'Remettre la photo à l’endroit' }).click()
  await panel.getByText('Remise à l’endroit.').waitFor()
  assert.deepEqual(repairs, [{ reason: 'enregistrée à l’envers' }])
  await page.unrouteAll({ behavior: 'ignoreErrors' })
  await context.close()
})
