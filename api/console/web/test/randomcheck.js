// What the officer's screen must say, worked out from the node's records alone.
import assert from 'node:assert/strict'
import { setTimeout as sleep } from 'node:timers/promises'
import { patience } from './cluster.js'

const tidy = (text) => text.replace(/\s+/g, ' ').trim()
const readAll = async (page, selector) => (await page.locator(`${selector}:visible`).allInnerTexts()).map(tidy)

/** Repeats a check until it passes: the console hears of the node's changes a moment later. */
export async function settle(check) {
  for (const late = Date.now() + patience; ; await sleep(50)) {
    try {
      return await check()
    } catch (e) {
      if (Date.now() > late) throw e
    }
  }
}

/** Gives the node's record of a traveller. Those that had ended before the traveller's last search are past. */
export const findRecord = ({ records }, traveller) =>
  records.find((r) => r.entry_id === traveller?.entry && !traveller.past?.includes(r.id))

/** Reports whether the node waits for this officer's confirmation. */
export const isAsked = (record) => Boolean(record?.receipt) && !record.instruction.has_dissent

/** Gives what a record's order must put on the screen. */
function wordOrder(record) {
  const { order, advice, has_dissent: isDisputed } = record.instruction
  if (isDisputed) return 'Gardez le voyageur au poste'
  if (isAsked(record)) return 'À vous de comparer'
  if (order === 'decide' || order === 'confirm') return record.stop.ticket
  return order === 'act' ? 'Refuser l’entrée' : tidy(advice.fr)
}

function expectText(shown, text, where) {
  assert.ok(shown.includes(text), `${where} says “${shown}”, and not “${text}”`)
}

async function checkForm({ page, traveller: last, isFormUsed }) {
  assert.deepEqual(await readAll(page, 'main .outcome'), [])
  assert.deepEqual(await readAll(page, 'main .main'), ['Chercher'])
  if (isFormUsed) return
  const values = await page.locator('main :is(input:not([type=checkbox]), textarea)').evaluateAll((all) => all.map((field) => field.value))
  assert.deepEqual(values.filter(Boolean), [], 'the next traveller’s form is filled in')
  assert.deepEqual(await readAll(page, 'main :is(.problem, img, details[open])'), [], 'the next traveller’s form shows something')
  if (last) assert.ok(!(await page.locator('main').textContent()).includes(last.surname), 'the last traveller is named')
}

async function checkResult(story) {
  const { page, traveller } = story
  const record = findRecord(story, traveller)
  const [banner = '', ...more] = await readAll(page, 'main .outcome')
  const buttons = await readAll(page, 'main .main')
  assert.deepEqual(more, [], 'there are two banners')
  expectText((await readAll(page, '#searched')).join(), traveller.surname, 'the head of the result')
  for (const notice of await readAll(page, '.referral-notice button.gist')) assert.match(notice, /^Contrôle (précédent|en cours)/)
  if (traveller.entry && !record) {
    expectText(banner, 'Orientez le voyageur', 'the banner')
    return assert.deepEqual(buttons, ['Envoyer en deuxième ligne'])
  }
  expectText(banner, record ? wordOrder(record) : 'Aucune piste', 'the banner')
  if (record?.status === 'not_same_person') expectText((await readAll(page, 'main')).join(), 'un superviseur peut', 'the page')
  if (isAsked(record)) return assert.deepEqual(buttons, [])
  assert.doesNotMatch(banner, /À vous de comparer/)
  assert.match(buttons.join('|'), /^(Voyageur suivant|Retour au manifeste)$/)
}

async function checkManifest(story) {
  const { page, passengers } = story
  const [banner = ''] = await readAll(page, 'main .outcome')
  const toRefer = passengers.filter((one) => one.entry && !findRecord(story, one)).length
  const toCheck = passengers.filter((one) => one.needsDesk && !one.wasAtDesk).length
  assert.equal(Number(/(\d+) voyageurs? à orienter/.exec(banner)?.[1] ?? 0), toRefer, `the banner says “${banner}”`)
  assert.equal(Number(/(\d+) voyageurs? non vérifié/.exec(banner)?.[1] ?? 0), toCheck, `the banner says “${banner}”`)
  const rows = await readAll(page, '.travellers > li')
  const records = passengers.map((one) => findRecord(story, one))
  for (const [i, record] of records.entries()) {
    if (!record) continue
    const row = rows.find((text) => text.includes(passengers[i].surname)) ?? ''
    expectText(row, wordOrder(record), 'the row')
    if (record.stop?.at_post) expectText(row, record.stop.ticket, 'the row')
  }
  const hasWork = toRefer + toCheck > 0 || records.some((record) => isAsked(record) || record?.instruction.order === 'act')
  assert.deepEqual(await readAll(page, 'main .main'), [hasWork ? 'Voir le premier à traiter' : 'Autre manifeste'])
}

/** Fails unless the screen agrees with the node, and every traveller has one ticket at most. */
export async function checkScreen(story) {
  const waiting = story.records.filter((record) => record.stop?.at_post).map((record) => record.entry_id)
  assert.equal(new Set(waiting).size, waiting.length, 'one traveller has two tickets')
  await { form: checkForm, result: checkResult, passenger: checkResult, manifest: checkManifest }[story.screen](story)
}
