// Fetches the papers of a stop, and prints them.
import assert from 'node:assert/strict'
import { join } from 'node:path'
import { strFromU8, unzipSync } from 'fflate'
import { world } from './world.js'

/** The page that shows the last paper. */
export const paper = await world.browser.newPage()

export async function ask(page, path, data) {
  const method = data ? 'POST' : 'GET'
  const answer = await page.request.fetch(`${world.url}/v1/${path}`, { method, data, headers: { Origin: world.url } })
  assert.ok(answer.ok(), answer.ok() ? '' : await answer.text())
  return answer
}

/** Prints a paper on A4, and returns its text and its number of sheets. */
async function print(html, name) {
  await paper.setContent(html)
  const path = process.env.VIGIE_SHOTS && join(process.env.VIGIE_SHOTS, `${name}.pdf`)
  const pdf = (await paper.pdf({ preferCSSPageSize: true, path })).toString('latin1')
  return { text: await paper.locator('body').innerText(), sheets: pdf.match(/\/MediaBox/g).length }
}

export async function printHandover(office, id) {
  return print(await (await ask(office, `adjudications/${id}/handover?recipient=Parquet`)).text(), `handover-${id}`)
}

export async function printCourtFile(admin, id) {
  const file = await ask(admin, `adjudications/${id}/dossier`, { recipient: 'Parquet de Saint-Louis', reason: 'Réquisition 1/2027' })
  const { text } = await print(strFromU8(unzipSync(await file.body())['dossier.html']), `court-${id}`)
  return { text, firstPage: text.split('1. La personne contrôlée')[0] }
}
