// What each role is there for, from the sign-in on, in every language: the tests beside
// this one have the officer in all of them, the others in French.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { accessible, shot, sizes, tablet } from './browser.js'
import * as catalogue from './catalogue.js'
import { findStatus } from './person.js'
import { en, enter, fr, pt, wanted, world } from './world.js'

const languages = { fr: ['fr-SN', fr, catalogue.fr], en: ['en-GM', en, catalogue.en], pt: ['pt-GW', pt, catalogue.pt] }

/** Somebody at a laptop whose browser speaks that language; begins: the heading where their work does. */
async function seated(lang, role, begins) {
  const [locale, words, w] = languages[lang]
  const t = await tablet(world.browser, world.url, { locale, viewport: sizes.desktop, hasTouch: false })
  await enter(t.page, `${role}.${lang}`, begins ? { ...words, form: begins } : words, role)
  const label = (key) => t.page.getByLabel(w[key], { exact: true })
  const press = (key) => t.page.getByRole('button', { name: w[key] }).first().click()
  const open = (key) => t.page.getByRole('navigation').getByRole('link', { name: w[key] }).click()
  /** No text of a screen is the key of one. */
  const done = async (name) => {
    const text = await t.page.locator('body').innerText()
    assert.deepEqual(text.split(/\s+/).filter((word) => word in w && word.includes('.')), [], `${name} shows keys`)
    await accessible(t.page, `${name}, ${lang}`)
    await shot(t.page, `${name}-${lang}`)
    assert.deepEqual(t.wrong, [])
    await t.context.close()
  }
  return { ...t, w, words, label, press, open, done }
}

for (const lang of ['en', 'pt']) {
  test(`the second line takes a lead over and decides, ${lang}`, async () => {
    const { page, words, label, press, open, done } = await seated(lang, 'supervisor')
    await label('person.name').fill(wanted)
    await label('person.name').press('Enter')
    await page.getByRole('heading', { name: words.lead }).waitFor()
    await press('lead.send')
    await page.locator('.taken').waitFor()
    await open('nav.second')
    await page.locator('.list a.entry').first().click()
    await page.getByRole('heading', { name: wanted, level: 3 }).waitFor()
    await press('verdict.not_same_person')
    await label('ground.interview').check()
    await press('verdict.give')
    await page.locator('.taken').waitFor()
    await done('second')
  })

  test(`an administrator describes somebody, checks the entry and activates it, ${lang}`, async () => {
    const { page, label, press, open, w, done } = await seated(lang, 'administrator')
    const name = `Wxlingua ${lang.toUpperCase()}`
    await open('nav.entries')
    await page.getByRole('link', { name: w['edit.new'] }).click()
    await label('column.surname').fill(name)
    await label('column.category').selectOption('smuggler')
    await label('column.action').selectOption('locate')
    for (const key of ['column.offence', 'column.legal_basis', 'column.case_reference']) await label(key).fill('DKR-2026-0012')
    await press('continue')
    await page.getByRole('heading', { name }).waitFor()
    await press('entry.activate')
    await findStatus(page, w['status.active']).waitFor()
    await done('administrator')
  })
}

for (const lang of ['fr', 'en', 'pt']) {
  test(`an auditor finds the log whole, and what somebody searched for, ${lang}`, async () => {
    const { page, label, w, done } = await seated(lang, 'auditor', new RegExp(`^${languages[lang][2]['nav.log']}$`))
    await page.getByRole('tab', { name: w['verify.tab'] }).click()
    await page.getByText(w['verify.intact'].split('}')[1].trim()).waitFor()
    await page.getByRole('tab', { name: w['trail.title'] }).click()
    await label('audit.kind').selectOption('login')
    await page.getByRole('row').nth(1).getByRole('button').click()
    await page.getByRole('dialog').getByText(w['audit.kind'], { exact: true }).waitFor()
    await done('auditor')
  })
}
