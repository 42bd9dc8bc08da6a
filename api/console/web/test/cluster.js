// A real cluster for the tests: nodes on loopback, made by the commands that an
// operator uses. All of it is below one temporary folder.
import { execFile, spawn } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { mkdtemp, open, rm, writeFile } from 'node:fs/promises'
import { connect, createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { promisify } from 'node:util'

export const root = resolve(import.meta.dirname, '../../../..')
/** The shipped program, unless tools/browsertest.sh names the tests' build. */
export const binary = process.env.VIGIE_TEST_BINARY ?? join(root, 'bin/vigie')
/** How long anything may take on a machine that has much else to do, in milliseconds. */
export const patience = Number(process.env.VIGIE_PATIENCE_MS ?? 120_000)
/** With VIGIE_FACES=off, tests that show no photo run with a program that has no face engine. */
const faces = process.env.VIGIE_FACES ?? 'on'
const faceSettings = [`faces.engine=${faces}`, `faces.models_dir=${join(root, 'var/models')}`, 'faces.workers=1']
export const portraits = [1, 2, 3, 4, 5, 6].map((n) => join(root, `var/demo-faces/profile-picture-${n}.jpg`))

const given = new Set()
/**
 * A port that nobody has or gets, below those that the kernel gives to clients: a node that is
 * stopped for a while must find its own free again.
 */
async function freePort() {
  for (;;) {
    const port = 20_000 + Math.floor(Math.random() * 12_000)
    if (given.has(port)) continue
    const s = createServer()
    const free = await new Promise((ok) => s.once('error', () => ok(false)).listen(port, '127.0.0.1', () => ok(true)))
    if (!free) continue
    await new Promise((ok) => s.close(ok))
    given.add(port)
    return `127.0.0.1:${port}`
  }
}

/** Throws unless the address takes connections. That is far cheaper to poll than a command. */
async function checkListening(address) {
  const [host, port] = address.split(':')
  const link = connect({ host, port })
  await once(link, 'connect')
  link.destroy()
}

/** Nodes, accounts and entries. Close ends every process that was started. */
export class Cluster {
  nodes = []
  /** The post of new accounts. */
  post = 'Rosso'
  /** The program that the nodes and the commands run. */
  binary = binary

  /** Senegal with one node, which compares faces. */
  static start() {
    return Cluster.make('SEN', async (c) => {
      await c.add('rosso-1', ['init'], [...faceSettings, 'node.post=Rosso', 'node.reason=Contrôle au bac'])
    })
  }

  /** Adds a second voter without a face engine, unless there is one. The first node is cut off while this one is stopped. */
  async ensureSecondNode() {
    if (this.nodes.length === 1) await this.addVoter('dakar-1')
  }

  /** Adds a voter without a face engine, and waits until it votes. */
  async addVoter(name) {
    const i = this.nodes.length
    const { token } = await this.vigie('token', 'create', '--role', 'voter')
    await this.add(name, ['join', '--token', token], ['faces.engine=off'])
    await this.waitFor(i, async () => {
      const { members } = await this.vigie('status', '--server', this.url(i))
      if (members.filter((m) => m.voting).length <= i) throw new Error('it does not vote')
    })
  }

  /** A neighbour with one node, which compares faces only if asked to. */
  static neighbour(country, post, { comparesFaces = false } = {}) {
    const settings = [...(comparesFaces ? faceSettings : ['faces.engine=off']), `node.post=${post}`]
    return Cluster.make(country, (c) => c.add(`${country.toLowerCase()}-1`, ['init'], settings))
  }

  /** An edge post that reaches its home at an address. */
  static async joinAsPost(home, name, address, { comparesFaces = true } = {}) {
    const { invitation } = await home.vigie('cluster', 'post', 'add', name, '--address', address)
    return Cluster.make(home.country, (c) => {
      c.post = name
      return c.add(name, ['join', '--feed', invitation], [...(comparesFaces ? faceSettings : ['faces.engine=off']), `node.post=${name}`])
    })
  }

  static async make(country, nodes) {
    const c = new Cluster()
    c.country = country
    c.dir = await mkdtemp(join(tmpdir(), 'vigie-console-'))
    c.env = { ...process.env, VIGIE_CONTEXT: join(c.dir, 'context.json'), OPENBLAS_NUM_THREADS: '1' }
    try {
      await nodes(c)
    } catch (e) {
      await c.close()
      throw e
    }
    return c
  }

  async vigie(...args) {
    for (const late = Date.now() + patience; ; ) {
      try {
        const { stdout } = await promisify(execFile)(this.binary, [...args, '--json'], { env: this.env, timeout: patience })
        return JSON.parse(stdout || 'null')
      } catch (e) { // a busy machine may have no leader for a moment: nothing was written then
        if (!e.stderr?.includes('(no_leader') || Date.now() > late) throw e
      }
    }
  }

  async add(name, how, set) {
    const node = { name, api: await freePort(), partners: await freePort(), config: join(this.dir, name, 'vigie.yaml') }
    node.printed = await this.vigie(...how, '--config', node.config, '--name', name, '--data-dir', join(this.dir, name, 'data'),
      '--country', this.country, '--authority', 'DPAF', '--api', node.api, '--cluster', await freePort(),
      ...[...set, `listen.partners=${node.partners}`].flatMap((s) => ['--set', s]))
    this.nodes.push(node)
    await this.run(this.nodes.length - 1)
  }

  url(i = 0) {
    return `https://${this.nodes[i].api}`
  }

  async run(i, checkReady = () => this.vigie('status', '--server', this.url(i))) {
    const node = this.nodes[i]
    const log = await open(join(this.dir, `${node.name}.log`), 'a')
    node.process = spawn(this.binary, ['serve', '--config', node.config], { env: this.env, stdio: ['ignore', log.fd, log.fd] })
    node.ended = new Promise((ok) => node.process.once('exit', ok))
    process.once('exit', () => node.process.kill('SIGKILL')) // whatever ended the tests
    await log.close()
    await this.waitFor(i, () => checkListening(node.api))
    await this.waitFor(i, checkReady)
  }

  /** Repeats a check of node i until it no longer throws. */
  async waitFor(i, check) {
    const node = this.nodes[i]
    const late = Date.now() + patience
    for (;;) {
      try {
        await check()
        return
      } catch (e) {
        if (Date.now() > late || node.process.exitCode !== null) throw new Error(`${node.name} is not ready: ${e.stderr ?? e}`)
        await new Promise((ok) => setTimeout(ok, 100))
      }
    }
  }

  async stop(i, signal = 'SIGTERM') {
    this.nodes[i].process?.kill(signal)
    await this.nodes[i].ended
  }

  /** Sets the country up to exchange entries; gives its card and the fingerprint. */
  async card() {
    const [key, request, card] = ['country.key', 'request.txt', `${this.country}.card`].map((f) => join(this.dir, f))
    await this.vigie('country', 'key', key)
    await this.vigie('country', 'setup', '--name', 'Police nationale', '--country-key', `${key}.pub`, ...this.nodes.flatMap((n) => ['--address', n.partners]))
    await this.vigie('country', 'request', request)
    await this.vigie('country', 'sign', request, '--with', key)
    await this.vigie('country', 'install', request)
    const { fingerprint } = await this.vigie('partner', 'card', card)
    return [card, '--fingerprint', fingerprint]
  }

  /** Lets a partner read who the persons of the entries are that are releasable to it. */
  async share(country) {
    const file = join(this.dir, 'policy.yaml')
    const { revision } = await this.vigie('partner', 'policy', 'show')
    await writeFile(file, `revision: ${revision}\ngrants:\n  - partner: ${country}\n    groups: [identity]\ncaveats: []\n`)
    await this.vigie('partner', 'policy', 'set', file)
  }

  /** Adds a listed person; all of them are specimens. */
  async entry(change, photo) {
    const day = (years, month = '01') => `${new Date().getUTCFullYear() + years}-${month}-01T00:00:00Z`
    const file = join(this.dir, `entry-${randomUUID()}.json`)
    await writeFile(file, JSON.stringify({
      category: 'smuggler', action: 'locate', names: [], facts: 'Made up.', legal_basis: 'specimen', offence: 'specimen', case_reference: 'SPECIMEN',
      issued: day(0), review_by: day(1, '02'), expires_at: day(2), specimen: true, ...change,
    }))
    return this.vigie('entry', 'add', file, ...(photo && faces === 'on' ? ['--photo', photo] : []))
  }

  async user(login, role = 'officer', post = this.post) {
    return (await this.vigie('user', 'add', login, '--role', role, '--post', post)).one_time_password
  }

  async close() {
    for (const n of this.nodes) n.process?.kill('SIGKILL')
    await Promise.all(this.nodes.map((n) => n.ended))
    await rm(this.dir, { recursive: true, force: true })
  }
}
