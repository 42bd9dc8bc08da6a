// The lock screen and the sign-out of an account that comes from an identity provider, with a small provider on loopback.
// size: large
import assert from 'node:assert/strict'
import { generateKeyPairSync, sign } from 'node:crypto'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { createServer } from 'node:http'
import { text } from 'node:stream/consumers'
import { test } from 'node:test'
import { accessible, browse, program, shot, tablet } from './browser.js'
import { binary, Cluster, portraits } from './cluster.js'

/** Starts a provider whose page has one link, which signs the same officer in. The code that it gives is the nonce. */
async function startProvider() {
  const { publicKey, privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 })
  const encode = (value) => Buffer.from(JSON.stringify(value)).toString('base64url')
  function makeToken(nonce) {
    const now = Math.floor(Date.now() / 1000)
    const claims = { iss: url, aud: 'vigie', sub: '7', iat: now, exp: now + 600, nonce, preferred_username: 'agent7', roles: ['agents'] }
    const signed = `${encode({ alg: 'RS256' })}.${encode({ ...claims, auth_time: now })}`
    return `${signed}.${sign('sha256', Buffer.from(signed), privateKey).toString('base64url')}`
  }
  const signedOut = []
  const server = createServer(async (request, response) => {
    const { pathname, searchParams: query } = new URL(request.url, url)
    if (pathname === '/authorize') {
      const back = `${query.get('redirect_uri')}?${new URLSearchParams({ state: query.get('state'), code: query.get('nonce') })}`
      return response.setHeader('Content-Type', 'text/html').end(`<a href="${back}">Continuer</a>`)
    }
    if (pathname === '/logout') {
      signedOut.push(query.has('id_token_hint'))
      return response.writeHead(303, { Location: `${query.get('post_logout_redirect_uri')}?state=${query.get('state')}` }).end()
    }
    const answers = {
      '/keys': { keys: [publicKey.export({ format: 'jwk' })] },
      '/token': { access_token: 'unused', token_type: 'Bearer', id_token: makeToken(new URLSearchParams(await text(request)).get('code')) },
    }
    const discovery = { issuer: url, authorization_endpoint: `${url}/authorize`, token_endpoint: `${url}/token`, jwks_uri: `${url}/keys` }
    discovery.end_session_endpoint = `${url}/logout`
    response.setHeader('Content-Type', 'application/json').end(JSON.stringify(answers[pathname] ?? discovery))
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const url = `http://127.0.0.1:${server.address().port}`
  return { url, signedOut, close: () => server.close().closeAllConnections() }
}

async function startNode(issuer) {
  const settings = ['faces.engine=off', 'sign_in.provider.name=Police', 'sign_in.provider.client_id=vigie']
  settings.push(`sign_in.provider.issuer=${issuer}`, 'sign_in.provider.roles={agents: officer}')
  return Cluster.make('SEN', (c) => c.add('rosso-1', ['init'], settings))
}

const missing = [program, binary, portraits[0]].find((file) => !existsSync(file))

test('a provider’s account opens directly, and only the provider unlocks it', { skip: missing && `missing ${missing}` }, async (t) => {
  const provider = await startProvider()
  t.after(provider.close)
  const cluster = await startNode(provider.url)
  t.after(() => cluster.close())
  const browser = await browse(portraits[0], cluster.dir)
  t.after(() => browser.close())
  const { page } = await tablet(browser, cluster.url())
  const follow = (name) => page.getByRole('link', { name }).click()
  async function expectScreen(name) {
    const heading = page.getByRole('heading', { level: 1, name: /^(Voyageur|Écran verrouillé)$/ })
    assert.equal(await heading.textContent(), name)
  }

  await follow('Se connecter avec Police')
  await follow('Continuer')
  await expectScreen('Voyageur')

  await page.getByRole('button', { name: 'Menu' }).click()
  await page.getByRole('button', { name: 'Verrouiller l’écran' }).click()
  await page.getByRole('link', { name: 'Se connecter avec Police' }).waitFor()
  assert.equal(await page.getByLabel('Mot de passe').count(), 0)
  await accessible(page, 'the lock screen without a password')
  await shot(page, 'lock-provider')

  // Somebody who can't sign in at the provider types the address that it would lead back to.
  await follow('Se connecter avec Police')
  await page.getByRole('link', { name: 'Continuer' }).waitFor()
  await page.goto(`${cluster.url()}/?provider=in`)
  await expectScreen('Écran verrouillé')

  await follow('Se connecter avec Police')
  await follow('Continuer')
  await expectScreen('Voyageur')

  async function signOut() {
    await page.getByRole('button', { name: 'Menu' }).click()
    await Promise.all([page.waitForEvent('load'), page.getByRole('button', { name: 'Se déconnecter' }).click()])
  }
  await signOut()
  assert.deepEqual(provider.signedOut, [true])
  await follow('Se connecter avec Police')
  await follow('Continuer')
  await expectScreen('Voyageur')

  provider.close()
  await signOut()
  await page.getByRole('alert').getByText('cet appareil y reste connecté').waitFor()
  await shot(page, 'sign-out-without-provider')
})
