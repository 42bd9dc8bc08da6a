// One cluster, one browser and its accounts for all tests of one process.
import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { after } from 'node:test'
import { browse, tablet } from './browser.js'
import { Cluster, patience, portraits } from './cluster.js'

/** The password that everybody chooses. */
export const password = 'une longue phrase de poste'
const passwords = {}

const cluster = await Cluster.start()
let browser
after(async () => {
  await browser?.close()
  await cluster.close()
})
browser = await browse(portraits[0], cluster.dir, cluster.url())

/** Another print of a portrait, as a list may have it: closer, and in grey. */
async function printed(portrait) {
  const page = await browser.newPage()
  const bytes = await page.evaluate(async (portrait) => {
    const face = await createImageBitmap(new Blob([Uint8Array.from(atob(portrait), (c) => c.charCodeAt(0))]))
    const print = new OffscreenCanvas(600, 600)
    const pen = print.getContext('2d')
    pen.filter = 'grayscale(1)'
    pen.drawImage(face, face.width * 0.14, 0, face.width * 0.72, face.height * 0.72, 0, 0, 600, 600)
    return [...new Uint8Array(await (await print.convertToBlob({ type: 'image/jpeg', quality: 0.9 })).arrayBuffer())]
  }, await readFile(portrait, 'base64'))
  await page.close()
  const file = join(cluster.dir, 'print.jpg')
  await writeFile(file, Buffer.from(bytes))
  return file
}

// The list that the tests search.
export const wanted = 'Zerbinetta Wxohalt'
await cluster.entry({ action: 'arrest', caveats: ['Peut être armé'], births: [{ date: '1984', place: 'Labé' }], nationalities: ['GIN'],
  names: [{ kind: 'primary', full: 'Mamadou DIALLO', surname: 'DIALLO', given: 'Mamadou' }, { kind: 'alias', full: 'مامادو ديالو' }] }, await printed(portraits[0]))
await cluster.entry({ names: [{ kind: 'primary', full: 'Aminata KEITA-SPECIMEN' }], births: [{ date: '1991-03-02' }] }, portraits[1])
export const wantedEntry = await cluster.entry({
  action: 'arrest', names: [{ kind: 'primary', full: wanted }], caveats: ['Peut être armée'], births: [{ date: '1974-08-12' }],
}, portraits[2])
await cluster.entry({ action: 'discreet_check', names: [{ kind: 'primary', full: 'Quirinella Wxowatch' }] })
export const world = { cluster, browser, url: cluster.url() }

export const fr = { title: 'Connexion', login: 'Identifiant', password: 'Mot de passe', signin: 'Se connecter', next: 'Nouveau mot de passe', again: 'Le nouveau, encore une fois', save: 'Enregistrer', form: 'Voyageur',
  open: 'Photographier', take: 'Prendre la photo', search: 'Chercher', lead: /piste.? à vérifier/, more: 'Encore une précision', notice: /n’est pas une identification/ }
export const en = {
  title: 'Sign in', login: 'Login', password: 'Password', signin: 'Sign in', next: 'New password',
  again: 'Repeat the new password', save: 'Save', form: 'Traveller',
  open: 'Use the camera', take: 'Take the photo', search: 'Search', lead: /leads? to check/, notice: /is not an identification/ }
export const pt = { title: 'Iniciar sessão', login: 'Identificador', password: 'Palavra-passe', signin: 'Entrar', next: 'Nova palavra-passe', again: 'A nova, outra vez', save: 'Guardar', form: 'Viajante',
  open: 'Fotografar', take: 'Tirar a foto', search: 'Procurar', lead: /pistas? a verificar/, notice: /não é uma identificação/ }

/** Waits for the first screen. Whoever starts on Today is taken on to the search form, the list or the log, where most tests begin. */
async function reachForm(page, words) {
  const form = page.getByRole('heading', { name: words.form, level: 1 })
  const today = page.locator('nav a[href="#/today"][aria-current]')
  await form.or(today).first().waitFor()
  if (!(await today.count())) return
  const address = await page.locator('nav a:is([href="#/search"], [href="#/entries"], [href="#/log"])').first().getAttribute('href')
  await page.evaluate((address) => location.replace(address), address)
  await (address === '#/search' ? form : page.locator(`nav a[href="${address}"][aria-current]`)).waitFor()
}

/** Signs in. Who is new gets an account, and chooses the password that all have. */
export async function enter(page, login, words = fr, role = 'officer', at = cluster) {
  const known = passwords[login] === password
  passwords[login] ??= await at.user(login, role)
  // The driver fills a field in several steps: not while the scripts take the page over.
  await page.getByRole('button', { name: words.signin, exact: true }).waitFor()
  await page.getByLabel(words.login, { exact: true }).fill(login)
  await page.getByLabel(words.password, { exact: true }).fill(passwords[login])
  await page.getByRole('button', { name: words.signin, exact: true }).click()
  if (!known) {
    await page.getByLabel(words.next, { exact: true }).fill(password)
    await page.getByLabel(words.again, { exact: true }).fill(password)
    await page.getByRole('button', { name: words.save }).click()
  }
  await reachForm(page, words)
  passwords[login] = password
}

/**
 * Gives a page that is not yet open a session of its own through the API. A shared storageState would not do:
 * tests end their sessions, and the mark of an unlocked tab lies in sessionStorage.
 */
async function signInByAPI(page, login, url) {
  const answer = await page.request.post(`${url}/v1/sessions`, { data: { login, password }, headers: { Origin: url } })
  if (answer.status() === 503) return false
  if (!answer.ok()) throw new Error(`${login} can't sign in: ${await answer.text()}`)
  await page.addInitScript((id) => {
    if (window.name || window !== top) return
    window.name = 'seated' // The name outlives a reload, which must find the marks as the console left them.
    sessionStorage.setItem('open', id)
    sessionStorage.setItem('touched', String(Date.now()))
  }, (await answer.json()).user.id)
  return true
}

/** A tablet on which somebody is signed in, in French; at: another cluster than the usual one. Only a first sign-in uses the form. */
export async function seated(login, { role, at = cluster, first, ...options } = {}) {
  const known = passwords[login] === password
  const t = await tablet(browser, at.url(), {
    ...options,
    async first(page) {
      if (known) await until(() => signInByAPI(page, login, at.url()), 'the nodes have no leader')
      await first?.(page)
    },
  })
  if (known) await reachForm(t.page, fr)
  else await enter(t.page, login, fr, role, at)
  return t
}

/** Gives a fresh proof and touches a key, so that a tablet which many tests share neither locks nor asks for its password. */
export async function stayPresent({ page }) {
  const { origin } = new URL(page.url())
  const answer = await page.request.post(`${origin}/v1/me/presence`, { data: { password }, headers: { Origin: origin } })
  if (!answer.ok()) throw new Error(`no fresh proof: ${await answer.text()}`)
  await page.evaluate(() => dispatchEvent(new KeyboardEvent('keydown', { key: 'Shift' })))
}

/** Ends an entry as lifted, which releases whoever is held on it. */
export const liftEntry = (id) => cluster.vigie('entry', 'withdraw', id, '--kind', 'lifted', '--reason', 'Mandat levé')

/** Holds the first answer of an operation back; gives what lets it go. */
export async function held(page, at) {
  let go
  const until = new Promise((ok) => (go = ok))
  await page.route(at, async (route) => {
    await until
    await route.continue().catch(() => {}) // the page may have given it up
  }, { times: 1 })
  return go
}

/** Does something again until it gives true; what happens by itself in a cluster has no event to wait for. */
export async function until(done, otherwise) {
  for (const late = Date.now() + patience; !(await done()); ) {
    if (Date.now() > late) throw new Error(otherwise)
    await new Promise((ok) => setTimeout(ok, 500))
  }
}
