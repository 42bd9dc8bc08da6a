// A traveller goes from the scan to the printed page, while two officers keep working.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { accessible, fits, press, shot, sizes } from './browser.js'
import { portraits } from './cluster.js'
import { findRow, findStop, openTab, same, unfoldNotice } from './stop.js'
import { makeZone, passports, scan } from './wedge.js'
import { seated, world } from './world.js'

await world.cluster.entry({
  action: 'arrest', names: [{ kind: 'primary', full: 'Philomena Drazkovel' }], births: [{ date: '1981-06-14', place: 'Kayes' }],
  nationalities: ['MLI'], parents: { father: 'Sékou', mother: 'Awa SY' }, warnings: ['armed'], contact: 'Permanence, 800 00 17',
  legal_basis: 'Mandat d’arrêt 12/2026', marks: 'Cicatrice au menton ; ancre tatouée sur l’avant-bras gauche',
}, portraits[3])
const phone = { width: 360, height: 640 }
const seats = [
  await seated('moussa', { viewport: phone }),
  await seated('aissata'),
  await seated('binta', { role: 'supervisor', viewport: sizes.desktop, hasTouch: false, colorScheme: 'dark' }),
]
const [desk, otherDesk, office] = seats.map((seat) => seat.page)

async function refer(page, portrait, lines) {
  await page.setInputFiles('input[type=file]', portrait)
  await scan(page, lines)
  await press(page, 'Envoyer en deuxième ligne')
  await page.getByText('Données du voyageur jointes').waitFor()
}

async function scanUnlisted(page, lines) {
  await scan(page, lines)
  await page.getByRole('heading', { name: 'Aucune piste' }).waitFor()
}

async function confirm(page) {
  await page.getByRole('button', { name: same }).click()
  await page.getByLabel('Visage comparé').check()
  await press(page, 'Enregistrer le verdict')
}

async function inspect(name) {
  await accessible(office, name)
  await fits(office, name)
  for (const size of [phone, sizes.desktop]) {
    await office.setViewportSize(size)
    await shot(office, `handover-${name}-${size.width}`, { fullPage: true })
  }
}

/** Prints in a language, checks that the result is one A4 page with both photos, and returns its text. */
async function printIn(language) {
  await office.evaluate(() => {
    globalThis.hasPrinted = false
    window.print = () => (globalThis.hasPrinted = true)
  })
  const opener = office.getByRole('button', { name: 'Imprimer la remise' })
  if (!(await office.getByRole('form').count())) await opener.click()
  await office.getByLabel('Langue de la feuille').selectOption(language)
  await press(office, 'Imprimer la remise')
  await office.waitForFunction(() => globalThis.hasPrinted)
  await office.getByRole('button', { name: 'Noter cette remise' }).waitFor()
  const pdf = (await office.pdf({ preferCSSPageSize: true })).toString('latin1')
  const pages = [...pdf.matchAll(/\/MediaBox \[0 0 ([\d.]+) ([\d.]+)\]/g)]
  assert.deepEqual(pages.map((box) => box.slice(1).map((points) => Math.round((points * 25.4) / 72))), [[210, 297]])
  assert.equal(pdf.match(/\/Subtype \/Image/g).length, 2)
  return office.locator(`#printed [lang=${language}] main`).textContent()
}

test('a hit goes from the scan to one printed page while two officers work', async () => {
  await office.evaluate(() => (location.hash = '#/second'))
  await refer(desk, portraits[3], `${makeZone('DRAZKOVEL<<PHILOMENA', 'P73019462', { born: '810614' }).join('\n')}\n`)
  await scanUnlisted(desk, passports.clean)
  await scanUnlisted(otherDesk, passports.other)
  await press(otherDesk, 'Voyageur suivant')

  const row = findRow(office, 'Drazkovel')
  await row.locator('img').waitFor()
  await inspect('queue')
  await office.setViewportSize(phone)
  await row.click()
  await office.getByRole('row', { name: 'Naissance 14/06/1981 14/06/1981 Concorde' }).waitFor()
  await office.getByRole('row', { name: 'Nationalité UTO Mali Diffère' }).waitFor()
  await office.getByRole('row', { name: /Signes particuliers Fiche\s: Cicatrice au menton/ }).waitFor()
  assert.match(await findStop(office).innerText(), /Peut être armé[^]*Awa SY[^]*800 00 17[^]*Mandat d’arrêt 12\/2026/)
  await openTab(office, 'Papiers du voyageur')
  assert.match(await office.getByRole('tabpanel').innerText(), /Ce qui trancherait[^]*nom de la mère/)
  await openTab(office, 'Déroulement')
  await office.getByRole('tabpanel').getByText('Indices').waitFor()
  await shot(office, 'handover-opened')
  await refer(otherDesk, portraits[2], passports.wanted)
  await inspect('record')
  await confirm(office)

  await unfoldNotice(desk, 'À vous de comparer')
  await desk.getByRole('link', { name: 'Comparer' }).click()
  await confirm(desk)
  await press(office, 'Remettre à une autorité')
  await office.getByLabel('Autorité destinataire').fill('Parquet de Saint-Louis')
  await press(office, 'Noter et imprimer')
  await office.getByRole('heading', { name: 'Suite donnée' }).waitFor()
  await scanUnlisted(otherDesk, passports.clean)

  await press(office, 'Imprimer la remise')
  await office.getByLabel('Autorité destinataire').fill('')
  await press(office, 'Imprimer la remise')
  await office.getByText('Nommez l’autorité').waitFor()
  await office.getByLabel('Autorité destinataire').fill('Parquet de <Saint-Louis>')
  await office.route('**/handover?*', (route) => route.abort(), { times: 1 })
  await press(office, 'Imprimer la remise')
  await office.getByText('Le poste ne répond pas').waitFor()
  await inspect('hit')
  for (const language of ['fr', 'en', 'pt']) {
    const text = await printIn(language)
    for (const part of ['Parquet de <Saint-Louis>', 'DRAZKOVEL PHILOMENA', 'P73019462', '12/2026', 'Rosso', 'moussa', 'binta']) {
      assert.ok(text.includes(part), `${language}: ${part}`)
    }
    assert.doesNotMatch(text, /aissata|QUINTRELL|WXOHALT/)
  }

  await office.locator('a.entry[data-group=waiting]', { hasText: 'Wxohalt' }).click()
  await office.locator('#printed').waitFor({ state: 'detached' })
  assert.deepEqual(seats.flatMap((seat) => seat.wrong), [])
})
