// What an officer, a supervisor and the link can do at a post. Each act says when it is possible.
import assert from 'node:assert/strict'
import { post } from './border.js'
import { press, visit } from './browser.js'
import { findRecord, isAsked, settle } from './randomcheck.js'

const pick = ({ random }, all) => all[Math.floor(random() * all.length)]
const makeInnocent = () => ({ surname: 'TENDENG', name: 'Awa TENDENG', birth: '1996-09-02' })
const showsLead = (story) => ['result', 'passenger'].includes(story.screen) && story.traveller.entry
const isUntreated = (story) => showsLead(story) && !findRecord(story, story.traveller)
const listOpenPassengers = (story) =>
  story.passengers.filter((one) => (one.entry ? !findRecord(story, one) : one.needsDesk && !one.wasAtDesk))

/** Taps a button of the bar, which ignores taps for a second after the screen has changed. */
async function tapBar({ page }, name) {
  await page.clock.runFor(1000)
  await page.locator('.go').getByText(name, { exact: true }).click()
}

/** Goes on past the question that must come if something would be lost. */
async function goOn({ page }, isLoss) {
  if (isLoss) await press(page.getByRole('dialog'), 'Continuer quand même')
}

async function searchTraveller(story, traveller) {
  const { page } = story
  // On a laptop the officer just types.
  await page.locator('#form-title').focus()
  await page.keyboard.type(traveller.name)
  assert.equal(await page.locator('#name').inputValue(), traveller.name, 'the typed name is not in its field')
  const [year, month, day] = traveller.birth.split('-')
  for (const [id, value] of Object.entries({ day, month, year })) await page.locator(`#${id}`).fill(value)
  await press(page, 'Chercher')
  Object.assign(story, { screen: 'result', traveller, isFormUsed: false })
}

/** Waits until the node has the papers of a traveller who waits: a manifest's row is known again by them. */
async function waitForPapers({ page, url }, { id, attach_token: token }) {
  const read = async () => (await page.request.get(`${url}/v1/adjudications/${id}/attachment`)).json()
  if (token) await settle(async () => assert.equal((await read()).state, 'present'))
}

const giveVerdict = (label, when, about) => ({
  name: `the officer says “${label}” ${about}`,
  weight: 3,
  when,
  async run(story) {
    await story.page.locator('.offer').getByRole('button', { name: label }).click()
    await story.page.getByLabel('Entretien').check()
    const sent = story.page.waitForResponse('**/v1/adjudications')
    await story.page.locator('.verdict form .main').click()
    const answer = await sent
    assert.ok(answer.ok(), await answer.text())
    await waitForPapers(story, await answer.json())
  },
})

/** An act of the supervisor on one of some records, mostly the one on the officer's screen. The tablet may miss it at first. */
const supervise = (name, isFit, act) => ({
  name: `the supervisor ${name}`,
  weight: 3,
  when: (story) => story.records.some((record) => isFit(record, story)),
  async run(story) {
    const fit = story.records.filter((record) => isFit(record, story)).sort((a, b) => a.searched_at.localeCompare(b.searched_at))
    const record = fit.find((one) => one === findRecord(story, story.traveller)) ?? pick(story, fit)
    const isAway = story.random() < 0.2
    await story.page.context().setOffline(isAway)
    await act(story, record)
    await story.page.context().setOffline(false)
    await story.page.clock.runFor(2000)
  },
})

const decide = ({ supervisor }, { id }, verdict) => post(supervisor, `adjudications/${id}/verdicts`, { verdict, grounds: ['fingerprints'] })

async function screenManifest(story, passengers) {
  const { page } = story
  await visit(page, 'manifest')
  if (story.passengers.length) {
    await press(page, 'Autre manifeste')
    await goOn(story, listOpenPassengers(story).length)
  }
  const past = story.records.filter((record) => !record.stop?.at_post).map((record) => record.id)
  story.passengers = passengers.map((one) => ({ ...one, past, wasAtDesk: false }))
  const rows = passengers.map((one) => `${one.surname};${one.name.split(' ')[0]};${one.needsDesk ? '31/02/1990' : one.birth}`)
  const buffer = Buffer.from(['Nom;Prénom;Date de naissance', ...rows].join('\n'))
  await page.locator('.manifest input[type=file]').setInputFiles({ name: 'bac.csv', mimeType: 'text/csv', buffer })
  await press(page, 'Contrôler les voyageurs')
  const [print, newCrossing] = ['Imprimer', 'Non : nouveau passage'].map((name) => page.getByRole('button', { name }))
  await print.or(newCrossing).waitFor()
  if (await newCrossing.isVisible()) await newCrossing.click() // So no earlier decision may count.
  await print.waitFor()
  story.screen = 'manifest'
}

export const acts = [
  {
    name: 'a listed traveller comes',
    weight: 6,
    when: (story) => story.screen === 'form' && story.listed.length,
    run: (story) => searchTraveller(story, story.listed.pop()),
  },
  { name: 'an innocent traveller comes', when: (story) => story.screen === 'form', run: (story) => searchTraveller(story, makeInnocent()) },
  {
    name: 'the officer chooses a file that is no photo, and enters a nationality',
    when: (story) => story.screen === 'form' && !story.isFormUsed,
    async run(story) {
      const file = { name: 'photo.jpg', mimeType: 'image/jpeg', buffer: Buffer.from('no photo') }
      await story.page.locator('.probe input[type=file]').first().setInputFiles(file)
      await story.page.locator('.probe .problem').waitFor()
      await story.page.getByText('Photo du document, pays et sexe').click()
      await story.page.locator('#nationality').fill('SEN')
      story.isFormUsed = true
    },
  },
  {
    name: 'the officer refers',
    weight: 12,
    when: isUntreated,
    async run(story) {
      const sent = story.page.waitForResponse('**/v1/adjudications')
      await tapBar(story, 'Envoyer en deuxième ligne')
      await waitForPapers(story, await (await sent).json())
    },
  },
  ...['Autre personne', 'Même personne', 'Sans conclusion'].map((label) => giveVerdict(label, isUntreated, 'of a lead')),
  ...['Autre personne', 'Même personne'].map((label) =>
    giveVerdict(label, (story) => showsLead(story) && isAsked(findRecord(story, story.traveller)), 'of a confirmation')),
  {
    name: 'the officer goes on to the next traveller',
    weight: 3,
    when: (story) => story.screen === 'result',
    async run(story) {
      const isPassenger = story.passengers.includes(story.traveller)
      await tapBar(story, isPassenger ? 'Retour au manifeste' : 'Voyageur suivant')
      await goOn(story, isUntreated(story))
      story.screen = isPassenger ? 'manifest' : 'form'
    },
  },
  supervise('confirms', (r, story) => r.status === 'possible' && (r.instruction.has_dissent || !story.confirmed.has(r.id)), (story, r) => {
    story.confirmed.add(r.id)
    return decide(story, r, 'confirmed')
  }),
  { ...supervise('rules out', (r) => r.status === 'possible', (story, r) => decide(story, r, 'not_same_person')), weight: 0.5 },
  supervise('records the measure', (r) => r.instruction.order === 'act' && !r.measure, (story, { id }) =>
    post(story.supervisor, `adjudications/${id}/follow-ups`, { measure: 'refused' })),
  { name: 'the link is cut', when: ({ link }) => !link.isCut(), run: ({ link }) => link.cut() },
  { name: 'the link is back', weight: 0.5, when: ({ link }) => link.isCut(), run: ({ link }) => link.mend() },
  {
    name: 'another manifest is screened',
    weight: 2,
    when: (story) => ['form', 'manifest'].includes(story.screen) && story.listed.length > 1 && !story.isFormUsed,
    run: (story) => screenManifest(story, [story.listed.pop(), { ...makeInnocent(), needsDesk: true }, story.listed.pop()]),
  },
  ...[false, true].map((isCut) => ({
    name: `the same file is chosen again while somebody waits, ${isCut ? 'without' : 'with'} a link`,
    weight: 6,
    when: (story) =>
      story.screen === 'manifest' && story.link.isCut() === isCut && story.passengers.some((one) => findRecord(story, one)?.stop?.at_post),
    run: (story) => screenManifest(story, story.passengers),
  })),
  {
    name: 'the officer taps “Screen again”',
    weight: 2,
    when: (story) => story.screen === 'manifest' && listOpenPassengers(story).length < story.passengers.length,
    async run({ page }) {
      await Promise.all([page.waitForResponse('**/v1/match/manifest'), press(page, 'Contrôler de nouveau')])
      await page.getByRole('button', { name: 'Imprimer' }).waitFor()
    },
  },
  {
    name: 'the officer opens a passenger',
    weight: 6,
    when: (story) => story.screen === 'manifest',
    async run(story) {
      story.traveller = pick(story, story.passengers.filter((one) => one.entry))
      await story.page.locator('.travellers').getByRole('link', { name: story.traveller.surname }).click()
      story.screen = 'passenger'
    },
  },
  {
    name: 'a passenger comes to the desk',
    weight: 2,
    when: (story) => (story.screen === 'passenger' ? isUntreated(story) : story.screen === 'manifest' && !story.passengers[1].wasAtDesk),
    async run(story) {
      const traveller = story.screen === 'passenger' ? story.traveller : story.passengers[1]
      await story.page.getByRole('link', { name: /^(Contrôler au|Au) guichet$/ }).click()
      await story.page.locator('#form-title').waitFor()
      assert.equal(await story.page.locator('#name').inputValue(), traveller.name)
      if (traveller.needsDesk) await story.page.locator('#year').fill('1996')
      await press(story.page, 'Chercher')
      Object.assign(story, { screen: 'result', traveller: Object.assign(traveller, { wasAtDesk: true }) })
    },
  },
  {
    name: 'the officer goes back to the manifest',
    weight: 2,
    when: (story) => story.screen === 'passenger',
    async run(story) {
      await tapBar(story, 'Retour au manifeste')
      story.screen = 'manifest'
    },
  },
  {
    name: 'the officer returns to the desk',
    when: (story) => story.screen === 'manifest',
    async run(story) {
      await visit(story.page, 'search')
      story.screen = 'form'
    },
  },
]
