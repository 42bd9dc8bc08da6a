// Nothing typed is lost to another tab, another screen or a reload.
import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { accessible, fits, press, shot, sizes, visit } from './browser.js'
import { editTab } from './person.js'
import { phone } from './sizes.js'
import { seated, world } from './world.js'

const seat = () => seated('fatou.sarr', { role: 'administrator', viewport: sizes.desktop, hasTouch: false })
const tabs = [await seat(), await seat()]
const [first, second] = tabs.map((tab) => tab.page)
after(() => assert.deepEqual(tabs.flatMap((tab) => tab.wrong), []))

const wouldWarn = (page) => page.evaluate(() => !dispatchEvent(new Event('beforeunload', { cancelable: true })))
const addEntry = async (full) => (await world.cluster.entry({ names: [{ kind: 'primary', full }] })).id

test('two tabs keep father and mother, and are asked about a field that both changed', async () => {
  const id = await addEntry('Ibrahima Xolvane')
  for (const [page, parent, name, mark] of [[first, 'Père', 'Sékou', 'Balafre'], [second, 'Mère', 'Awa SY', 'Tatouage']]) {
    await visit(page, `entries/${id}%2Fedit-identity`)
    await page.getByLabel(parent).fill(name)
    await page.getByLabel('Signes particuliers').fill(mark)
    await page.getByLabel('Nom complet').fill(`Ibrahima ${mark}`)
  }
  await press(first, 'Enregistrer')
  await first.getByRole('heading', { name: 'Ce que dit la fiche' }).waitFor()
  await press(second, 'Enregistrer')
  await second.getByRole('heading', { name: 'les mêmes champs' }).waitFor()
  await accessible(second, 'clash')
  await fits(second, 'clash')
  await shot(second, 'edits-clash', { fullPage: true })
  await press(second, 'Prendre la sienne Balafre')
  await press(second, 'Garder la mienne Ibrahima Tatouage')
  await second.getByRole('heading', { name: 'entre-temps' }).waitFor()
  assert.ok(await wouldWarn(second))
  await press(second, 'Enregistrer')
  await second.getByRole('heading', { name: 'Ce que dit la fiche' }).waitFor()
  const { parents, marks, names } = await world.cluster.vigie('entry', 'get', id)
  assert.deepEqual([parents, marks, names[0].full], [{ father: 'Sékou', mother: 'Awa SY' }, 'Balafre', 'Ibrahima Tatouage'])
  assert.ok(!(await wouldWarn(second)))
  await world.cluster.vigie('entry', 'edit', id, '--set', 'parents={"mother":"Awa BA"}')
  assert.deepEqual((await world.cluster.vigie('entry', 'get', id)).parents, { father: 'Sékou', mother: 'Awa BA' })
})

test('distinguishing marks are typed, shown and removed', async () => {
  const id = await addEntry('Moussa Xaldine')
  for (const marks of ['Cicatrice au menton', undefined]) {
    await visit(first, `entries/${id}%2Fedit-identity`)
    await first.getByLabel('Signes particuliers').fill(marks ?? '')
    if (marks) await shot(first, 'edits-marks', { fullPage: true })
    await press(first, 'Enregistrer')
    await first.getByRole('heading', { name: 'Ce que dit la fiche' }).waitFor()
    await first.getByText('Cicatrice au menton').waitFor({ state: marks ? 'visible' : 'detached' })
    assert.equal((await world.cluster.vigie('entry', 'get', id)).marks, marks)
  }
})

test('each tab edits what it shows, and leaves the rest as it is', async () => {
  const documents = [{ type: 'passport', number: 'X00011122' }]
  const births = [{ date: '1978', to: '1982' }]
  const { id } = await world.cluster.entry({ names: [{ kind: 'primary', full: 'Ousmane Xidiop' }], documents, births })
  async function save(picture) {
    await accessible(first, picture)
    for (const size of [phone, sizes.desktop]) {
      await first.setViewportSize(size)
      await fits(first, picture)
      await shot(first, `${picture}-${size.width}`, { fullPage: true })
    }
    await press(first, 'Enregistrer')
    await first.getByRole('heading', { name: 'Ce que dit la fiche' }).waitFor()
  }
  await visit(first, `entries/${id}`)
  await editTab(first, 'Identité et photos')
  assert.equal(await first.getByLabel('Nom complet').inputValue(), 'Ousmane Xidiop')
  await first.getByLabel('Nom complet').fill('Ousmane Xidioup')
  await press(first, 'Ajouter un alias')
  await first.getByLabel('Alias', { exact: true }).fill('Baye Xal')
  await save('tab-identity')
  await editTab(first, 'Documents')
  await press(first, 'Ajouter un document')
  await first.getByRole('group', { name: 'Document 2' }).getByLabel('Numéro').fill('X00033344')
  await save('tab-documents')
  await editTab(first, 'Véhicules et objets')
  await first.getByRole('group', { name: 'Objet lié 1' }).getByRole('textbox').fill('DK 4821 XB')
  await save('tab-objects')
  await editTab(first, 'Partage')
  await first.getByLabel('Peut être transmise à').fill('Mali, Gambie')
  await save('tab-sharing-first')
  await editTab(first, 'Partage')
  await first.getByRole('checkbox', { name: 'Mali' }).uncheck()
  await save('tab-sharing')
  await shot(first, 'tab-sharing-saved')
  const e = await world.cluster.vigie('entry', 'get', id)
  assert.deepEqual(e.names.map(({ kind, full }) => [kind, full]), [['primary', 'Ousmane Xidioup'], ['alias', 'Baye Xal']])
  assert.deepEqual([e.births, e.documents[0], e.documents[1].number], [births, documents[0], 'X00033344'])
  assert.deepEqual([e.objects, e.releasable_to], [[{ kind: 'vehicle', value: 'DK 4821 XB' }], ['GMB']])
})

test('a half-edited entry outlasts another form, and a reload asks first', async () => {
  const at = `entries/${await addEntry('Khady Xembrou')}%2Fedit-identity`
  await visit(first, at)
  await first.getByLabel('Père').click()
  assert.ok(!(await wouldWarn(first)))
  await first.getByLabel('Père').fill('Alpha')
  await visit(first, 'entries/new')
  await first.getByRole('heading', { name: 'Nouvelle fiche' }).waitFor()
  const asked = first.waitForEvent('dialog').then((dialog) => dialog.dismiss())
  await first.evaluate(() => location.reload())
  await asked
  await visit(first, at)
  await first.getByRole('form', { name: 'Modifier la fiche' }).waitFor()
  assert.equal(await first.getByLabel('Père').inputValue(), 'Alpha')
  await press(first, 'Annuler')
  assert.ok(!(await wouldWarn(first)))
})

test('a reported document outlasts Escape and another screen, and merges by field', async () => {
  await world.cluster.vigie(
    'document', 'add', 'S61937204', '--issuer', 'UTO', '--status', 'stolen', '--reported', '2026-03-01', '--reference', 'PV 1')
  for (const [page, reference] of [[first, 'PV 2'], [second, 'PV 3']]) {
    await visit(page, 'documents')
    await press(page, 'Modifier le signalement de S61937204')
    await page.getByLabel('Référence de l’affaire').fill(reference)
  }
  await first.getByRole('dialog').getByLabel('État').selectOption('lost')
  await press(first, 'Enregistrer')
  await first.getByRole('cell', { name: 'PV 2' }).waitFor()
  await second.getByLabel('Signalé le').fill('02/03/2026')
  await Promise.all([second.waitForEvent('dialog').then((dialog) => dialog.dismiss()), second.keyboard.press('Escape')])
  await visit(second, 'reports')
  await second.locator('main.reports').waitFor()
  assert.ok(await wouldWarn(second))
  await visit(second, 'documents')
  await press(second, 'Enregistrer')
  await press(second, 'Garder la mienne PV 3')
  await second.getByText('Quelqu’un a changé cela entre-temps').waitFor()
  await press(second, 'Enregistrer')
  await second.getByRole('row', { name: /Perdu 02\/03\/2026 PV 3/ }).waitFor()
  await second.locator('dialog.office').waitFor({ state: 'detached' })
  assert.ok(!(await wouldWarn(second)))
})
