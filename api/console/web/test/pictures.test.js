// Takes the manual's pictures from the running demo, in each language, with drawn portraits. `make screenshots` keeps them.
// size: large
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { test } from 'node:test'
import { browse, shot } from './browser.js'
import * as catalogue from './catalogue.js'
import { patience, portraits } from './cluster.js'
import { pressInDemo, startDemo } from './demo.js'
import { drawPortraits } from './drawings.js'

const screenSize = { width: 1366, height: 768 }
const lossless = { type: 'webp', quality: 100, animations: 'disabled' }
const makeFile = (name, ...lines) => ({ name, mimeType: 'text/csv', buffer: Buffer.from(lines.join('\n')) })

/** A visitor of the demo who photographs the console in its frame. */
class Photographer {
  constructor(page, lang, words) {
    Object.assign(this, { page, lang, words, screen: page.frameLocator('iframe') })
  }

  press(key) {
    return pressInDemo(this.page, new RegExp(`^${this.words[key]}\\s*$`))
  }

  playStep(number) {
    return pressInDemo(this.page, new RegExp(`^${number}`))
  }

  choose(key, role = 'button') {
    return this.screen.getByRole(role, { name: this.words[key].replace(/ *{.*/, '') }).first().click()
  }

  open(address) {
    return this.page.frames()[1].evaluate((hash) => void (location.hash = hash), `#/${address}`)
  }

  /** Waits for something that the picture must show, and until the screen has stopped changing. */
  async take(name, shown, { isNamesake = false } = {}) {
    await this.screen.locator(shown).filter({ visible: true }).first().waitFor()
    const frame = this.page.locator('iframe')
    const { y } = await frame.boundingBox()
    await this.page.setViewportSize({ ...screenSize, height: screenSize.height + Math.round(y) })
    await this.screen.locator('main [aria-disabled=true]').first().waitFor({ state: 'detached', timeout: 3000 }).catch(() => {})
    await this.page.mouse.move(0, 0)
    await this.page.waitForTimeout(700)
    await drawPortraits(this.page.frames()[1], isNamesake)
    await shot(this.page.frames()[1], `${name}.${this.lang}`, { element: frame, ...lossless })
  }
}

/** The ordinary lead: the listed man, with his own face and papers. */
async function takeLead(p) {
  await pressInDemo(p.page, new RegExp(`^${p.words['who.officer']} .*${p.words['demo.enter']}`))
  const photo = await p.page.request.get(new URL('/demo/api/photos/smuggler', p.page.url()).href)
  const file = { name: 'traveller.jpg', mimeType: 'image/jpeg', buffer: await photo.body() }
  await p.screen.locator('.probe input[type=file]').first().setInputFiles(file)
  await p.screen.locator('.probe .thumbnail').waitFor()
  for (const [id, text] of Object.entries({ name: 'Victor Almeran', day: '11', month: '02', year: '1993' })) {
    await p.screen.locator(`#${id}`).fill(text)
  }
  await p.screen.locator('#year').press('Enter')
  await p.take('desk', 'main.answered .pair img')
}

async function takeManifest(p) {
  await p.press('who.officer')
  await p.open('manifest')
  const passengers = ['Mamadu Seku Jallow,1984-05-17', 'Ilo Specimen,1990-01-05', 'Quaz Specimen,1971-08-30']
  await p.screen.getByLabel(p.words['file.choose']).setInputFiles(makeFile('bus.csv', 'Name,Date of birth', ...passengers))
  await p.choose('manifest.start')
  await p.take('manifest', 'text=Jallow')
  await p.press('demo.home')
}

async function takeBorder(p) {
  await p.playStep(2)
  await p.screen.locator('main.answered').waitFor()
  await p.press('tour.next')
  await p.take('second-line', 'main .pair img', { isNamesake: true })
  await p.press('who.officer')
  await p.open('shift')
  await p.take('shift', 'main li, main tr', { isNamesake: true })
}

async function takeList(p) {
  await p.press('demo.home')
  await p.playStep(3)
  await p.press('demo.cut')
  await p.press('tour.next')
  await p.take('cut-off', 'main.answered')
  await p.press('tour.next')
  await p.press('demo.mend')
  await p.take('person', 'text=lagune')
  await p.choose('person.close')
  await p.take('close-warrant', `text=${p.words['end.executed']}`)
  await p.press('who.keeper')
  await p.take('tasks', 'text=Almeran')
  await p.open('entries')
  await p.choose('edit.new', 'link')
  await p.take('new-entry', 'main form')
  await p.open('imports')
  const rows = ['SPECIMEN,Landing,23/04/1971,MB-12', 'SPECIMEN,Kemo,02/11/1988,MB-13']
  await p.screen.getByLabel(p.words['file.choose']).setInputFiles(makeFile('mbour.csv', 'Nom,Prénoms,Naissance,Affaire', ...rows))
  await p.take('import', 'text=Landing')
  await p.open('documents')
  await p.take('documents', 'main table')
}

async function takeCountry(p) {
  await p.press('who.administrator')
  for (const [name, address, shown] of [['partner', 'partners/MLI', 'text=Mali'], ['accounts', 'accounts', 'main table']]) {
    await p.open(address)
    await p.take(name, shown)
  }
  await p.open('today')
  await p.screen.getByRole('link', { name: /^lagune/ }).click()
  await p.take('machines', 'h1:has-text("lagune")')
  await p.press('who.auditor')
  await p.open('log')
  await p.screen.getByLabel(p.words['trail.entry']).fill('Almeran')
  await p.screen.getByLabel(p.words.reason).fill('17/2026')
  await p.choose('trail.go')
  await p.take('log', `text=${p.words['trail.clear']}`)
  await p.open('figures')
  await p.take('reports', 'main svg')
  await p.press('demo.home')
  await p.playStep(5)
  await p.press('demo.kill')
  await p.take('country', `text=/node\\d ${p.words.silent}/`)
}

for (const lang of ['en', 'fr', 'pt']) {
  test(`the pictures in ${lang}`, async (t) => {
    const dir = await mkdtemp(join(tmpdir(), 'vigie-pictures-'))
    const demo = await startDemo(dir)
    const browser = await browse(portraits[3], dir)
    t.after(async () => {
      await Promise.all([demo.stop(), browser.close()])
      await rm(dir, { recursive: true })
    })
    const page = await browser.newPage({ locale: lang, viewport: screenSize })
    page.setDefaultTimeout(patience)
    const ofDemo = (await catalogue.importSource(resolve(import.meta.dirname, `../demo/words/${lang}.ts`))).default
    const silent = { en: 'does not answer', fr: 'ne répond pas', pt: 'não responde' }[lang]
    const p = new Photographer(page, lang, { ...catalogue[lang], ...ofDemo, silent })
    await page.goto(demo.readPrinted('start'))
    await page.getByText('Authorization').waitFor()
    if (lang === 'en') await shot(page, 'demo.en', lossless)
    await takeLead(p)
    await takeManifest(p)
    await takeBorder(p)
    await takeList(p)
    await takeCountry(p)
  })
}
