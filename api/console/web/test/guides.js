// The keeper, the administrator and the auditor do each task of their guides twice in a row, without a reload between.
import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { after, beforeEach, test } from 'node:test'
import { post } from './border.js'
import { accessible, fits, shot, visit } from './browser.js'
import { en, fr, pt } from './catalogue.js'
import { Cluster, portraits, root } from './cluster.js'
import { acceptCosts } from './costs.js'
import { describe } from './officeseat.js'
import { act, editTab, findStatus, findTasks } from './person.js'
import { laptop } from './sizes.js'
import { openTab } from './stop.js'
import { enter, seated, stayPresent, until, world } from './world.js'

const { cluster } = world
const staff = { keeper: 'k.faye', administrator: 'm.ndao', auditor: 'i.sow', deputy: 'a.ba', officer: 'a.diop' }
const seats = {}
for (const [seat, login] of Object.entries(staff)) {
  seats[seat] = await seated(login, { role: seat === 'deputy' ? 'administrator' : seat, viewport: laptop, hasTouch: false })
  acceptCosts(seats[seat].page)
}
beforeEach(() => Promise.all(Object.values(seats).map(stayPresent)))
const ownCard = await cluster.card()

/** The page of whoever is at work. Texts are named by their keys, or else by themselves. */
let page
const say = (key) => fr[key] ?? key
const findScope = async () => ((await page.getByRole('dialog').count()) ? page.getByRole('dialog') : page.locator('main'))
const click = async (role, key) => (await findScope()).getByRole(role, { name: say(key), exact: true }).first().click()
const press = (key) => click('button', key)
const follow = (key) => click('link', key)
const see = (key) => page.locator('main').getByText(say(key)).filter({ visible: true }).first().waitFor()
const findField = async (key) => (await findScope()).getByLabel(say(key), { exact: true })
const choose = async (key, value) => (await findField(key)).selectOption(value)
const upload = (name, buffer) => page.locator('main input[type=file]').setInputFiles({ name, mimeType: 'text/plain', buffer })

async function fill(values) {
  for (const [key, value] of Object.entries(values)) await (await findField(key)).fill(value)
}

async function open(key) {
  const link = page.getByRole('navigation').getByRole('link', { name: say(key), exact: true })
  await link.click()
  // The focus stays on the link, or goes on to the heading, and from there to the row that was opened last.
  await page.getByRole('heading', { level: 1 }).or(link).or(page.locator('[data-row] a')).and(page.locator(':focus')).waitFor()
}

const inspected = new Set()
/** Checks a state the first time that it is met. Its pictures are of a laptop and a phone, in both themes. */
async function inspect(name) {
  if (inspected.has(name)) return
  inspected.add(name)
  await accessible(page, name)
  await fits(page, name)
  for (const size of process.env.VIGIE_SHOTS ? [{ width: 360, height: 740 }, laptop] : []) {
    await page.setViewportSize(size)
    for (const colorScheme of ['dark', 'light']) {
      await page.emulateMedia({ colorScheme })
      await shot(page, `guide-${name}-${size.width}-${colorScheme}`)
    }
  }
}

/** Fills the open dialog and sends it. Its fields must have been empty, whatever was typed there the time before. */
async function answer(values = {}, name = '') {
  const dialog = await page.getByRole('dialog').elementHandle()
  for (const key of Object.keys(values)) assert.equal(await (await findField(key)).inputValue(), '', key)
  await fill(values)
  if (name) await inspect(name)
  await page.getByRole('dialog').locator('button.main').click()
  await dialog.waitForElementState('hidden')
}

async function readSecret() {
  const secret = await page.locator('dialog .secret').innerText()
  await press('secret.noted')
  return secret
}

async function download(start) {
  const [file] = await Promise.all([page.waitForEvent('download'), start()])
  return readFile(await file.path())
}

async function openPerson(name) {
  await open('nav.entries')
  await fill({ 'case': '', 'entries.words': name })
  await press('table.search')
  await follow(name)
  await page.getByRole('heading', { name, level: 1 }).waitFor()
}

const prisoners = ['Modou WEXOLAR', 'Ousmane QUAZTREB']
const addPerson = (to, full, change, photo) =>
  to.entry({ names: [{ kind: 'primary', full }], births: [{ date: '1984-05-14' }], action: 'arrest', ...change }, photo)

/** Lists a person, and has a traveller with that name and another face confirmed and arrested. */
async function arrest(n) {
  await addPerson(cluster, prisoners[n], { case_reference: `RP ${n}/2026` }, portraits[2])
  const photos = [{ image: await readFile(portraits[3], 'base64') }]
  const probe = { names: [{ full: prisoners[n] }], birth: { date: '1984-05-14' }, photos, purpose: 'border_check', reason: 'Bac' }
  const { receipt, candidates: [{ entry_id }] } = await post(seats.officer.page, 'match', probe)
  const { id } = await post(seats.officer.page, 'adjudications', { receipt, entry_id, verdict: 'possible' })
  for (const { page } of [seats.administrator, seats.deputy]) {
    await post(page, `adjudications/${id}/verdicts`, { verdict: 'confirmed', grounds: ['fingerprints'] })
  }
  await post(seats.deputy.page, `adjudications/${id}/follow-ups`, { measure: 'arrested' })
}

async function editPerson(tab, values, shown) {
  await editTab(page, say(tab))
  await page.getByRole('form', { name: say('edit.change') }).waitFor()
  if (tab === 'tab.identity') await press('edit.name.add')
  await fill(values)
  await inspect(tab)
  await press('save')
  await page.getByRole('form', { name: say('edit.change') }).waitFor({ state: 'detached' })
  await see(shown ?? Object.values(values)[0])
}

async function changeMany(link, button) {
  await follow(link)
  if (link === 'entry.withdraw') await press(/^Levé/)
  await fill({ reason: 'Ordonnance du juge' })
  await press('many.preview')
  await press(button)
  await see(/Modifiées\s: [12]\./)
}

async function importSheet(n, born) {
  const row = `XAN${'EU'[n]};Lamine;${born};passeur;localiser;Trafic;M 1;D-${n}`
  await open('nav.imports')
  await upload(`brigade-${'ab'[n]}.csv`, Buffer.from(`NOM;PRENOMS;NE LE;CATEGORIE;MESURE;MOTIF;MANDAT;DOSSIER\n${row}`))
  await fill({ 'edition.name': `Brigade ${n}` })
  await inspect('columns')
  await press('import.check')
}

const keeper = {
  async 'Start the day'(n) {
    await arrest(n)
    await open('nav.today')
    await press('today.refresh')
    await findTasks(page).getByRole('link', { name: prisoners[n] }).click()
    await page.getByRole('heading', { name: prisoners[n], level: 1 }).waitFor()
  },
  async 'Follow a person'(n) {
    await openPerson(prisoners[n])
    await see('findable.title')
    await see(/Visage différent/)
    await editPerson('tab.identity', { 'column.alias': `Boy ${['Pirogue', 'Djinné'][n]}` })
    await editPerson('tab.documents', { 'column.number': `A0123456${n}`, 'papers.issuer': 'Sénégal' })
    await editPerson('tab.objects', { 'object.value.vehicle': `DK 123${n} AB` })
    await editPerson('tab.warrant', { 'column.contact': `Brigade ${n}` })
    await editPerson('tab.sharing', { 'column.releasable_to': 'Niger' }, /Niger\s: nous n’en recevons aucune liste/)
  },
  async 'List somebody'(n) {
    await open('nav.entries')
    await follow('edit.new')
    assert.equal(await (await findField('column.category')).inputValue(), '')
    await inspect('new-entry')
    await describe(page, 'Ansou XOLBADJI')
    await fill({ 'person.birth': '03/11/1979', 'column.case_reference': `ENQ ${n}` })
    await press('continue')
    if (n) {
      await press('twice.same')
      await see('link.other')
      await answer({ reason: 'Même homme' }, 'link')
    }
    await press('entry.activate')
    await findStatus(page, 'Active').waitFor()
  },
  async 'Close a case after an arrest'(n) {
    await openPerson(prisoners[n])
    await press(`Clore le mandat RP ${n}/2026`)
    await see('stops.held')
    await press(/^Personne interpellée/)
    await answer({ 'entry.withdraw.reason': 'Mandat exécuté' }, 'close')
    await findStatus(page, 'Retirée').waitFor()
    await act(page, say('correct.go'))
    await see('stops.held')
    await press(/^Expiré/)
    await answer({ 'entry.withdraw.reason': 'Erreur de saisie' })
    await act(page, say('relist.go'))
    await answer({ reason: 'Nouveau mandat' }, 'relist')
    await findStatus(page, 'Active').waitFor()
    await act(page, say('entry.suspend'))
    await page.getByText(say('stops.reading')).waitFor({ state: 'detached' })
    await answer({ 'entry.suspend.reason': 'Appel en cours' })
    await findStatus(page, 'Suspendue').waitFor()

    await open('nav.entries')
    await fill({ 'entries.words': '', 'case': `ENQ ${n}` })
    await press('table.search')
    await see('Cette personne')
    await changeMany('entry.withdraw', 'Retirer 1 fiche')
    await follow('many.show')
    await see('many.written')
    await inspect('batch')
    await page.getByRole('checkbox', { name: /XOLBADJI/ }).check()
    await changeMany('relist.go', 'Réinscrire 1 fiche')
    await open('nav.entries')
    await press('export.open')
    await see(/^\d+ fiches à exporter/)
    assert.equal(await page.getByText(say('export.filtered')).count(), 0, 'the filter of one change narrows the export')
    await press('cancel')
  },
  async 'Import a spreadsheet'(n) {
    await importSheet(n, '14/03/1980')
    await press('Écrire 1 fiche')
    await see('1 ligne écrite')
    await press('import.other')
    await importSheet(n, '15/03/1980')
    await page.getByRole('row', { name: /14\/03\/1980.*15\/03\/1980/ }).waitFor()
    await inspect('plan')
    await press('Écrire 1 fiche')
    await see('1 ligne écrite')
    await press('undo.this')
    await answer({ reason: 'Mauvaise édition' }, 'undo')
    await see('1 ligne défaite')
    await press('import.other')
  },
  async 'Report a lost or stolen document'(n) {
    await open('nav.documents')
    await press('report.add')
    await answer({ 'column.number': `B765432${n}`, 'papers.issuer': 'Mali', 'column.case_reference': 'PV 12' }, 'document')
    await press(new RegExp(`B765432${n}`))
    await press('report.withdraw')
    await answer({ reason: 'Retrouvé' })
    await page.getByRole('row', { name: new RegExp(`B765432${n}.*Retirée`) }).waitFor()
  },
}

const administrator = {
  async 'See how the country stands'(n) {
    await open('nav.today')
    await findTasks(page).getByRole('link').nth(n).click()
    await findTasks(page).waitFor({ state: 'detached' })
  },
  async 'Look after servers and posts'(n) {
    const name = ['kidira', 'karang'][n]
    await open('nav.nodes')
    await press('node.add')
    assert.equal(await (await findField('role')).inputValue(), 'nonvoter')
    await choose('role', 'voter')
    await answer({}, 'server')
    assert.match(await readSecret(), /join --token/)
    await openTab(page, say('posts.title'))
    await press('post.add')
    await fill({ 'post.name': name, 'post.addresses': 'https://vigie.example' })
    await press('post.invite')
    await see('rule.malformed.addresses')
    await inspect('invite')
    await fill({ 'post.addresses': '' })
    await answer({ 'object.phone': '+221 33 800 00 00' })
    assert.match(await readSecret(), /join --feed/)
    await follow(new RegExp(`^${name}`))
    await see('+221 33 800 00 00')
    await openTab(page, say('page.acts'))
    await press(`${say('successor.go')} · ${name}`)
    await answer()
    assert.match(await readSecret(), /join --feed/)
    await press(new RegExp(`^Exclure.*${name}`))
    await answer({}, 'remove-post')
    await press(/vol/)
    await answer()

    await open('nav.nodes')
    await openTab(page, say('backup.title'))
    if (!n) {
      await upload('backup.key', await download(() => press('backup.key.take')))
      await page.getByText(say('backup.key.next')).waitFor({ state: 'detached' })
    }
    const files = page.getByRole('list', { name: say('backup.files') }).getByRole('button')
    await see('backup.files')
    await press('backup.now')
    await answer()
    await files.nth(n).waitFor()
    assert.ok((await download(() => files.first().click())).length > 1000)
  },
  async 'Work with a partner'(n) {
    const [code, name] = [['MLI', 'Karim VZOTHER'], ['GMB', 'Lamin JXALLOW']][n]
    const partner = await Cluster.neighbour(code, 'Diboli')
    after(() => partner.close())
    const [card, , fingerprint] = await partner.card()
    await partner.vigie('partner', 'add', ...ownCard, '--share', 'identity')
    await addPerson(partner, name, { releasable_to: ['SEN'] })
    await open('nav.partners')
    await press('partner.add')
    await answer({ 'partner.card': await readFile(card, 'utf8'), 'partner.fingerprint': fingerprint }, 'partner')
    await page.getByRole('region', { name: say('page.gets') }).getByRole('button').click()
    await page.getByRole('dialog').getByRole('checkbox').first().check()
    await answer({}, 'grant')
    assert.ok((await cluster.vigie('partner', 'policy', 'show')).grants.some((grant) => grant.partner === code))
    await until(async () => (await cluster.vigie('entry', 'list')).items.some(({ id }) => id.startsWith(code)), 'its entry has not come')
    await openPerson(name)
    await press(/^Refuser/)
    await answer({ 'decisions.reference': `${n}/2027` })
    page = seats.deputy.page
    await visit(page, `partners/${code}`)
    await press(n ? /^Lever le refus/ : /^Maintenir le refus/)
    await answer(n ? { 'decisions.reference': '9/2027' } : {})
    await see('decisions.none')
  },
  async 'Give people accounts'(n) {
    const login = `chef.${n}`
    await open('nav.accounts')
    await press('account.add')
    assert.equal(await (await findField('role')).inputValue(), 'officer')
    await choose('role', 'supervisor')
    await answer({ 'signin.login': login, 'column.name': 'Khady Diop' }, 'account')
    assert.ok(await readSecret())
    await follow('staff.import')
    await upload('personnel.csv', Buffer.from(`Identifiant;Nom;Rôle;Poste\nagent.${n};Omar Ba;Agent;Rosso\n`))
    await press('staff.apply')
    await see('Imprimer les mots de passe')
    page.removeAllListeners('dialog').once('dialog', (question) => question.accept())
    await press('close')
    await press(new RegExp(login))
    acceptCosts(page)
    await (await findField('account.disable')).check()
    await answer()
    await page.getByRole('row', { name: new RegExp(`${login}.*${say('account.disabled')}`) }).waitFor()
    await openTab(page, say('keys.title'))
    await press('key.add')
    assert.equal(await (await findField('role')).inputValue(), 'officer')
    await choose('role', 'auditor')
    await answer({ 'zone.name': `portique-${n}` }, 'key')
    assert.ok(await readSecret())
    await press(new RegExp(`portique-${n}`))
    await answer()
    await page.getByRole('row', { name: new RegExp(`portique-${n}.*${say('revoked')}`) }).waitFor()
  },
}

const auditor = {
  async 'Start the day'(n) {
    await post(seats.deputy.page, 'incidents', { title: `Tablette perdue ${n}`, text: 'Au bac.', known_at: new Date() })
    await open('nav.today')
    await press('today.refresh')
    await findTasks(page).getByRole('link', { name: /incident|Tablette/i }).first().click()
    await see(`Tablette perdue ${n}`)
  },
  async 'Find who searched for a person'(n) {
    await open('nav.log')
    await fill({ 'trail.entry': prisoners[n], reason: 'Plainte 12/2027' })
    await press('trail.go')
    await press(/Fiche du.*Retirée/)
    await page.getByRole('row', { name: staff.officer }).first().waitFor()
    assert.doesNotMatch(await page.locator('main').innerText(), new RegExp(prisoners[n]))
    await inspect('log')
  },
  async 'Check decisions and files'(n) {
    await open('nav.log')
    await openTab(page, say('decided.against_face'))
    await page.getByRole('table').getByRole('link', { name: /№/ }).nth(n).click()
    await see(/empreintes/i)
    await open('nav.log')
    await openTab(page, say('journal.title'))
    await see('journal.hit')
    await fill({ 'dossier.recipient': `Tribunal ${n}`, reason: 'Réquisition 3/2027' })
    await inspect('extract')
    const extract = await download(() => press('journal.go'))
    await openTab(page, say('verify.tab'))
    await see('verify.again')
    await upload('extrait.zip', extract)
    await see('check.own')
    await see(`Tribunal ${n}`)
  },
  async 'Read the reports'(n) {
    await open('nav.figures')
    await see('today.searches')
    for (const tab of ['paper.privacy', 'paper.public']) {
      await openTab(page, say(tab))
      await page.getByRole('region', { name: say(tab) }).getByText('DPAF, Sénégal').waitFor()
      if (tab === 'paper.privacy') await fill({ 'paper.contact': `BP ${n}, Dakar` })
      await inspect(tab)
      assert.match(String(await download(() => press('backup.fetch'))), new RegExp(`BP ${n}, Dakar`))
    }
    await openTab(page, say('calibration.title'))
    await page.getByRole('table').first().waitFor()
  },
  async 'Follow incidents'(n) {
    await open('nav.cases')
    await page.getByRole('row', { name: `Tablette perdue ${n}` }).getByRole('button').click()
    await see('Au bac.')
    await press('close')
    const { id } = await addPerson(cluster, `Leurre WXINVENT${'EA'[n]}`)
    await openTab(page, say('canaries.title'))
    await press('canary.add')
    await answer({ 'canary.entry': id, reason: `Contrôle annuel ${n}` })
    await see(`Contrôle annuel ${n}`)
  },
}

for (const [role, tasks] of Object.entries({ keeper, administrator, auditor })) {
  test(`the ${role}’s guide has these tasks, and names what the screens have`, async () => {
    for (const [lang, words] of Object.entries({ en, fr, pt })) {
      const guide = await readFile(join(root, `docs/guide/console/${role}.${lang}.md`), 'utf8')
      const headings = guide.match(/(?<=^## ).*/gm)
      if (lang === 'en') assert.deepEqual(headings, Object.keys(tasks))
      assert.equal(headings.length, Object.keys(tasks).length, lang)
      const labels = new Set(Object.values(words).map((text) => text.replace(/ \{\w+\}$/, '')))
      assert.deepEqual(guide.match(/(?<=(?<!\*)\*)\p{Lu}[^*]*(?=\*(?!\*))/gu).filter((label) => !labels.has(label)), [], lang)
    }
  })
  for (const [heading, task] of Object.entries(tasks)) {
    test(`${role}: ${heading}`, async () => {
      for (const round of [0, 1]) {
        page = seats[role].page
        await task(round).catch(async (e) => {
          await shot(page, `guide-failed-${role}-${heading}`)
          await page.reload() // The next task must not fail for this one's dialog.
          throw e
        })
      }
      assert.deepEqual(seats[role].wrong.splice(0), [])
    })
  }
}

test('a list that arrives late leaves the focus to somebody who is typing', async () => {
  page = seats.keeper.page
  await openPerson('Mamadou DIALLO')
  const { promise: isTyping, resolve: beginTyping } = Promise.withResolvers()
  await page.route('**/v1/entries/search*', (route) => isTyping.then(() => route.continue()), { times: 1 })
  await open('nav.entries')
  await page.getByRole('heading', { name: say('nav.entries'), level: 1 }).and(page.locator(':focus')).waitFor()
  await fill({ 'case': 'DK' })
  beginTyping()
  await page.locator('[data-row] a').first().waitFor()
  await page.keyboard.type('R')
  assert.equal(await (await findField('case')).inputValue(), 'DKR')
})

/** Opens a screen anew, and waits until it has read all that it shows. */
async function revisit(address) {
  await visit(page, 'password')
  await page.locator('main.office').waitFor({ state: 'detached' })
  await visit(page, address)
  await page.locator('main.office').waitFor()
}

test('what is typed outlasts other screens, but for secrets, and goes with the person', async () => {
  page = seats.administrator.page
  // The review shows only entries that are due.
  const { id } = await addPerson(cluster, 'Demba WXOREVOIR', { review_by: new Date(Date.now() + 7 * 86_400_000).toISOString() })
  const forms = {
    'figures/privacy': 'paper.controller', 'log/journal': 'dossier.recipient', 'log': 'trail.entry', 'entries/new': 'column.surname',
    'entries/names': 'family.spelling', [`entries/due/${id}`]: 'due.assessment', 'accounts/settings/sign_in': 'reason',
  }
  const expectAll = async (value) => {
    for (const [address, key] of Object.entries(forms)) {
      await revisit(address)
      assert.equal(await (await findField(key)).inputValue(), value, address)
      await fill({ [key]: 'À suivre' })
    }
  }
  await expectAll('')
  await expectAll('À suivre')
  await revisit('accounts/settings/alarm')
  await page.locator('[type=password]').first().fill('un secret')
  await revisit('accounts/settings/alarm')
  assert.equal(await page.locator('[type=password]').first().inputValue(), '')
  await page.getByRole('button', { name: 'Menu', exact: true }).click()
  await page.getByRole('button', { name: say('menu.leave') }).click()
  await enter(page, staff.administrator)
  await expectAll('')
})

test('no French page of the office shows an id, a code or English', async () => {
  page = seats.deputy.page
  const foreign = /.*([\da-f]{12}|[a-z]_[a-z]|(?<!\p{L})(SEN|MLI|GMB|the|and|of|is|with|not|undefined|null)(?!\p{L})).*/gu
  const found = []
  for (const screen of ['today', 'entries', 'documents', 'imports', 'nodes', 'partners', 'partners/MLI', 'figures', 'cases', 'log']) {
    await revisit(screen)
    await page.locator('main .placeholder').first().waitFor({ state: 'detached' })
    for (const tab of await page.getByRole('tab').or(page.locator('h1')).all()) {
      await tab.click()
      await page.locator('main .placeholder, main button.main[aria-disabled=true]').first().waitFor({ state: 'detached' })
      const text = await page.locator('main').evaluate((main) => {
        const paper = [...main.querySelectorAll('.scroll > div')].map((host) => host.shadowRoot?.querySelector('body')?.innerText)
        // A command to copy is what it is.
        return [...main.querySelectorAll('code, pre')].reduce((rest, code) => rest.replace(code.innerText, ''), main.innerText) + paper
      })
      for (const word of new Set(text.match(foreign))) found.push(`${screen}, ${await tab.innerText()}: ${word}`)
    }
  }
  assert.deepEqual(found, [])
})

test('help is the guide of the reader’s own role', async () => {
  const supervisor = await seated('f.sarr', { role: 'supervisor', viewport: laptop })
  for (const [{ page }, screen, heading] of [
    [supervisor, 'figures', /deuxième ligne/i], [seats.auditor, 'second', /^Contrôler/], [seats.deputy, 'imports', /^Importer/],
  ]) {
    await visit(page, `guide/${screen}`)
    await page.getByRole('heading', { name: heading }).and(page.locator(':focus')).waitFor()
  }
})
