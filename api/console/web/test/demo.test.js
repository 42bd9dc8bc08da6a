// `vigie demo` as a visitor meets it: the start page, the tour, and the console at its printed address.
// size: large
import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, before, test } from 'node:test'
import { promisify } from 'node:util'
import { accessible, browse, fits, shot, tablet } from './browser.js'
import { fr } from './catalogue.js'
import { binary, patience, portraits } from './cluster.js'
import { pressInDemo, startDemo } from './demo.js'
import { findHappenings, findTasks } from './person.js'
import { another, findStop, same } from './stop.js'

const run = promisify(execFile)
const dir = await mkdtemp(join(tmpdir(), 'vigie-visit-'))
/** The demo lists nobody with this portrait. */
const stranger = portraits[3]
let demo, browser, page, screen
const wrong = []
const readPrinted = (label) => demo.readPrinted(label)

before(async () => {
  demo = await startDemo(dir)
  browser = await browse(stranger, dir)
  page = await browser.newPage({ locale: 'fr-SN', viewport: { width: 1366, height: 768 } })
  page.setDefaultTimeout(patience)
  page.on('pageerror', (e) => wrong.push(String(e)))
  page.on('console', (m) => /Content Security Policy|Refused to/i.test(m.text()) && wrong.push(m.text()))
  screen = page.frameLocator('iframe')
})

after(async () => {
  await Promise.all([demo?.stop(), browser?.close()])
  await rm(dir, { recursive: true })
  assert.deepEqual(wrong, [])
})

const see = (text) => screen.getByText(text).first().waitFor()
const choose = (name) => screen.getByRole('button', { name }).click()
const read = (path) => page.evaluate(async (address) => (await fetch(address)).json(), path)
const press = (name) => pressInDemo(page, name)

async function seeLead(name) {
  await screen.getByRole('heading', { name: '1 piste à vérifier' }).waitFor()
  await screen.getByRole('heading', { name }).waitFor()
}

async function giveVerdict(verdict) {
  await choose(verdict)
  await screen.getByRole('checkbox', { name: /Entretien/ }).check()
  const [saved] = await Promise.all([page.waitForResponse(/\/(verdicts|adjudications)$/), choose(/^Enregistrer le verdict$/)])
  assert.ok(saved.ok())
}

/** Each step takes isActive, which says whether the visitor works the screens or leaves that to the tour. */
const steps = [
  () => seeLead(/Mamadou Sékou Diallo/),
  async (isActive) => {
    await seeLead(/Mamadou Sékou Diallo/)
    await see(/visage diff/i)
    if (isActive) {
      await choose(/^Envoyer en deuxième ligne/)
      await see(/№/)
    }
    await press('Suite')
    await see('1 voyageur en deuxième ligne')
    if (isActive) await giveVerdict(another)
    await press('Suite')
    await findStop(screen).getByRole('heading', { name: 'Autre personne' }).waitFor()
  },
  async (isActive) => {
    await see('lagune')
    await press('Couper la liaison du poste')
    await findTasks(screen).getByText(/lagune ne répond plus/).waitFor()
    await press('Suite')
    await seeLead(/Victor Almeran/)
    await see(/Sans liaison depuis/)
    await press('Suite')
    await see('Pas encore transmis')
    if (isActive) await giveVerdict(same)
    await press('Rétablir la liaison')
    await findHappenings(screen).filter({ hasText: /Retenu.*lagune/ }).waitFor()
  },
  async (isActive) => {
    await seeLead(/Karim Belvarez/)
    await see('DEMO Mali')
    await press('Suite')
    if (isActive) await giveVerdict(same)
    await press('Suite')
    await findHappenings(screen).filter({ hasText: /Retenu.*Pont/ }).waitFor()
    assert.equal((await read('/v1/me')).country, 'MLI')
  },
  async () => {
    const { leader } = await read('/v1/cluster')
    await press(/^Tuer le serveur/)
    await findTasks(screen).getByText(/node\d ne répond pas/).waitFor()
    assert.notEqual((await read('/v1/cluster')).leader, leader)
    await press('Suite')
    await seeLead(/Mamadou Sékou Diallo/)
    await press('Relancer le serveur')
    await screen.getByRole('link', { name: /node\d.*(À jour|Dirige)/ }).nth(2).waitFor()
  },
]

test('the start page shows a country with a month behind it, and nothing to do', async () => {
  await page.goto(readPrinted('start'))
  await page.getByText('Authorization').waitFor()
  await accessible(page, 'the start page')
  await fits(page, 'the start page')
  await shot(page, 'demo-start')
  const { stdout } = await run('sh', ['-c', await page.locator('pre').innerText()])
  assert.match(stdout, /Mamadou Sékou Diallo/)
  const [reference] = await Promise.all([page.waitForEvent('popup'), page.getByRole('link', { name: 'Référence de l’API' }).click()])
  await reference.getByText('/v1/match').first().waitFor()
  await reference.close()

  for (const role of ['Superviseur', 'Gestionnaire', 'Auditeur', 'Administrateur']) {
    await press(new RegExp(`^${role}(?! (au|du) )`))
    await findTasks(screen).getByText('Rien ne demande votre attention').waitFor()
  }
  const oldest = Math.min(...(await read('/v1/adjudications')).items.map((record) => Date.parse(record.opened_at)))
  assert.ok(Date.now() - oldest > 21 * 86_400_000, 'no case is three weeks old')
  assert.equal(await screen.locator('html').evaluate((root) => root.scrollHeight > root.clientHeight), false, 'Today scrolls')
})

test('the tour is walked forwards by hand, and backwards without a touch on the screens', async () => {
  await press('Accueil')
  await press('Commencer la visite')
  for (const [i, step] of steps.entries()) {
    if (i) await press('Étape suivante')
    await step(true)
  }
  await press('Terminer la visite')
  for (const [i, step] of [...steps.entries()].reverse()) {
    await press(new RegExp(`^${i + 1}`))
    await step(false)
  }
  await press(/^Administrateur$/)
  const tasks = findTasks(screen)
  await tasks.getByText('Rien ne demande votre attention').waitFor().catch(async () => assert.fail(await tasks.innerText()))
  await screen.getByRole('tab', { name: 'Contrôles récents' }).click()
  await screen.getByText(/^Victor Almeran · Remis/).nth(1).waitFor() // He was arrested on each walk.
})

test('a step that is left halfway disturbs no other', async () => {
  await page.goto(readPrinted('start'))
  await press(/^3/)
  await press('Couper la liaison du poste')
  await press('Suite')
  await press('Suite')
  await see('Pas encore transmis')
  await page.reload()
  await page.getByRole('heading', { name: /^3\..*Superviseur/ }).waitFor()
  await see('Pas encore transmis')
  await press(/^3/)
  await steps[2](false)
})

/** Sends a request as the role that the visitor has, and returns the answer's status and body. */
const send = (method, path, body) => page.evaluate(async ({ path, ...init }) => {
  const answer = await fetch(`/v1/${path}`, init)
  return { status: answer.status, body: await answer.json().catch(() => ({})) }
}, { path, method, body: JSON.stringify(body), headers: { 'Content-Type': `application/${method === 'PATCH' ? 'merge-patch+' : ''}json` } })

async function change(...request) {
  const { status, body } = await send(...request)
  assert.ok(status < 300, `${request[1]}: ${JSON.stringify(body)}`)
  return body
}

async function findWarrant(name) {
  const { items } = await change('POST', 'entries/search', { q: name, purpose: 'border_check', reason: 'visite de la démonstration' })
  return items.find((entry) => entry.status === 'active' && entry.names[0].full === name)
}

async function playAdministrator() {
  const { items: users } = await read('/v1/users')
  const patch = (login, body) => change('PATCH', `users/${users.find((user) => user.login === login).id}`, body)
  await patch('officer', { disabled: true })
  await patch('lagune.chief', { disabled: true })
  await patch('chief', { role: 'auditor' })
  await patch('keeper', { password: 'un tout autre mot de passe', must_change: false })
  await change('PUT', 'face-search', { on: false, reason: 'pour voir' })
  await change('POST', `entries/${(await findWarrant('Victor Almeran')).id}/withdraw`, { kind: 'lifted', reason: 'pour voir' })
}

test('the tour puts right what the visitor has broken, between steps and within one', async () => {
  await press(/^4/)
  await press(/^Administrateur$/)
  await change('POST', 'partner-decisions', { id: (await findWarrant('Karim Belvarez')).id, decision: 'refuse', reference: 'D-1' })
  await playAdministrator()
  await press('Accueil')
  await press(/^4/)
  await steps[3](false)

  await press(/^Administrateur$/)
  const policy = await read('/v1/sharing-policy')
  await change('PUT', 'sharing-policy', { ...policy, terms: [{ partner: 'MLI', paused: true }] })
  const { id: key } = (await read('/v1/keys')).items.find(({ role }) => role === 'administrator')
  for (const path of ['edge-posts/lagune', 'partners/MLI', `keys/${key}`]) {
    assert.match((await send('DELETE', path)).body.advice.fr, /La démonstration ne le fait pas/)
  }
  await press('Accueil')
  await press(/^3/)
  await playAdministrator()
  await steps[2](false)
  await press('Étape suivante')
  await steps[3](false)
  await press(/^2/)
  await steps[1](false)
})

test('whatever the officer says at the desk, the tour goes on', async () => {
  for (const verdict of [another, same, /^Sans conclusion/]) {
    await press(/^4/)
    await seeLead(/Karim Belvarez/)
    await giveVerdict(verdict)
    await press('Suite')
    await press('Suite')
    await findHappenings(screen).filter({ hasText: /Retenu.*Pont/ }).waitFor()
  }
})

test('the visitor lists himself with the camera, and is found by a file', async () => {
  await page.goto(readPrinted('start'))
  await press('Ouvrir la caméra')
  await page.waitForFunction(() => document.querySelector('video')?.readyState >= 2)
  await press('M’inscrire avec cette image')
  await screen.locator('.probe input[type=file]').first().setInputFiles(stranger)
  await screen.locator('.probe .thumbnail').waitFor()
  await choose(/^Chercher$/)
  await seeLead(/Visiteur Spécimen/)
})

test('the logs of all nodes verify', async () => {
  const context = demo.story.replaceAll('\\\n', '').match(/--context +(\S+)/)[1]
  for (const node of ['node1', 'node2', 'node3', 'lagune/node1', 'neighbour/node1']) {
    await assert.doesNotReject(run(binary, ['audit', 'verify', '--config', join(context, '..', node, 'vigie.yaml')]))
  }
})

test('with the printed password, one touch gives the officer each outcome', async () => {
  await page.goto(readPrinted('start'))
  await press('Commencer la visite')
  const { page: desk, context, wrong: faults } = await tablet(browser, readPrinted('console'))
  const button = desk.getByRole('button', { name: fr['signin.go'], exact: true })
  await button.waitFor()
  await desk.getByLabel(fr['signin.login'], { exact: true }).fill('officer')
  await desk.getByLabel(fr['signin.password'], { exact: true }).fill(readPrinted('password'))
  await button.click()
  const findExample = (id) => desk.getByRole('button', { name: fr[`examples.${id}`], exact: true })
  await findExample('none').waitFor()
  await accessible(desk, 'demonstration')
  await fits(desk, 'demonstration')
  desk.on('dialog', (dialog) => dialog.accept())
  const lead = '1 piste à vérifier'
  for (const [id, title, listed] of [
    ['none', 'Aucune piste'], ['face', lead, 'Almeran'], ['name', lead, 'Diallo'], ['passport', lead, 'Aïssatou'],
    ['partner', lead, 'DEMO Mali'], ['stolen', fr['lead.title.document']], ['question', fr['lead.title.more']],
    ['unsettled', fr['lead.title.unsettled']], ['paperless', fr['lead.title.not_checked']],
  ]) {
    await findExample(id).tap()
    await desk.locator('main.answered').waitFor()
    assert.ok(await desk.getByRole('heading', { name: title }).count(), `${id}: ${await desk.locator('main').innerText()}`)
    if (listed) await desk.getByText(listed).first().waitFor({ state: 'attached' })
    await desk.reload()
  }
  await context.close()
  assert.deepEqual(faults, [])
})
