import { answer, api, patiently, Refused, type Schemas, Unreachable } from '../lib/api'
import { rememberOtherNodes } from '../shell/othernodes'

export type Phase = 'starting' | 'out' | 'change' | 'enrol' | 'in' | 'locked'

/** Why a screen is locked; opened: the tab is new; proof: an export needs it; leaving: the session ends as soon as it can. */
export type Reason = 'idle' | 'opened' | 'chosen' | 'proof' | 'leaving'

/** Minutes without a touch after which the screen locks itself. */
export const idleMinutes = 5
const steady = 10_000
const anxious = 2_000
const patience = 8_000
/** How long the check of a password may take, which waits for the other nodes. */
const forever = 60_000

/**
 * Whether the session began after this tab left for the identity provider, and only just now. The address
 * alone proves nothing: anybody at a locked screen can follow the link, come back and type it.
 */
function beganAtProvider(me: Schemas['Me']): boolean {
  const leftAt = Number(sessionStorage.getItem('provider'))
  return leftAt > 0 && !!me.session_age_ms && me.session_age_ms <= Math.min(Date.now() - leftAt, idleMinutes * 60_000)
}

/**
 * Who uses this screen, and how the node does. Nothing of it is kept on the device
 * but the mark that this tab is open, which a reload leaves and a new tab has not: a
 * session without it is locked.
 */
class Session {
  me = $state<Schemas['Me'] | null>(null)
  phase = $state<Phase>('starting')
  /** When the node last answered, and whether it does. */
  heard = $state(Date.now())
  reachable = $state(true)
  now = $state(Date.now())
  /** Why the screen is locked. */
  reason = $state<Reason>('idle')
  /** Somebody else signs in, while the session of whoever left can't be ended yet. */
  next = $state(false)
  /** How many writes wait for the node to take them. */
  unsent = $state(0)
  /** How many travellers are on their way after their referrals. A sign-out that has waited for the link waits for them too. */
  attaching = 0
  /** How many records need the second line, to whom it may be told, and how many of them are orders and need no decision. */
  waiting = $state(0)
  orders = $state(0)
  /** A password that was just typed at the sign-in, for the change that it demands. */
  once = ''
  /** The password was changed, and whoever did so has to sign in with it. */
  renewed = $state(false)

  /** Somebody used this tab before the page was opened anew. */
  readonly before = sessionStorage.length > 0

  /** Counts sign-ins and sign-outs: an answer to what was asked before the last one says nothing any more. */
  private era = 0
  /** Somebody is signing in: to sign out whoever left before would take the new cookie. */
  private entering = false
  private touched = Date.now()
  /** The touch that the tab's mark tells of. */
  private noted = 0
  /** The request that tells the node of a lock, which an unlock must not overtake. */
  private locking: Promise<unknown> | undefined
  private timer: ReturnType<typeof setTimeout> | undefined
  /** Called when the node answers again. */
  readonly onback = new Set<() => void>()
  /** Called when somebody else sits down, or all is to be forgotten. */
  readonly onwipe = new Set<() => void>()
  /** Reports whether signing out would leave a lead without a verdict. */
  hasUntreatedLead = () => false
  /** Says what else is unfinished and would be lost with the page, such as passengers of a manifest. */
  describeOpenWork = () => ''
  /** Counts the account's own referrals that wait for a decision. */
  countOpenReferrals = () => 0
  /** Whoever wants to sign out is being told what becomes of such leads and referrals, and of unsent writes. */
  asksToLeave = $state(false)
  /** Sends what needs the session, before the session is ended. */
  beforeLeaving = async () => {}

  /** Begins to watch the screen and the node; done once it is known who is signed in, or that nobody can tell. */
  start(): Promise<void> {
    for (const kind of ['pointerdown', 'keydown', 'input']) addEventListener(kind, () => this.touch(), { capture: true, passive: true })
    const woken = () => {
      this.tick()
      void this.look()
    }
    for (const kind of ['online', 'offline', 'visibilitychange']) addEventListener(kind, woken, true)
    setInterval(() => this.tick(), 1000)
    api.use({
      // Polling must not keep the session of an abandoned screen alive. At a sign-in, the header asks for a session that the node locks.
      onRequest: ({ request, schemaPath }) => {
        const isOpen = ['in', 'change', 'enrol'].includes(this.phase)
        const isSignIn = request.method === 'POST' && schemaPath.startsWith('/v1/sessions')
        if (isSignIn || !isOpen || Date.now() - this.touched > 2 * steady) request.headers.set('X-Vigie-Background', '1')
      },
      // The node may have locked the session first: for another tab, or because it has not heard from this one.
      onResponse: async ({ request, response }) => {
        if (response.status !== 401 || request.headers.has('X-Vigie-Background')) return
        if (!(await response.clone().text()).includes('"screen_locked"')) return
        if (this.phase === 'in') this.lock('opened')
        else if (this.phase !== 'locked') this.ended()
      },
    })
    return this.look()
  }

  private touch() {
    this.tick()
    this.touched = Date.now()
    if (this.phase === 'in' && Math.abs(this.touched - this.noted) > steady) this.note()
  }

  /** A browser that closes or drops a tab may give it back, marks and all: they say until when it was used. */
  private note() {
    this.touched = this.noted = Date.now()
    sessionStorage.setItem('touched', String(this.noted))
  }

  /** Whether the tab was left for longer than the lock allows; a clock that went back tells nothing. */
  private get left() {
    const ago = Date.now() - Number(sessionStorage.getItem('touched'))
    return !(ago >= 0 && ago <= idleMinutes * 60_000)
  }

  private tick() {
    this.now = Date.now()
    if (this.phase === 'in' && this.now - this.touched > idleMinutes * 60_000) this.lock('idle')
  }

  /** Asks the node who is signed in and how its list does; goes on doing so. */
  async look() {
    clearTimeout(this.timer)
    const { era } = this
    try {
      const me = await answer(api.GET('/v1/me', { signal: AbortSignal.timeout(patience) }))
      if (era !== this.era) return
      this.signedIn(me)
    } catch (e) {
      if (era !== this.era) return
      if (e instanceof Refused) {
        this.answered()
        if (e.problem.code === 'unauthenticated') this.ended()
      } else this.silent()
    }
    clearTimeout(this.timer)
    // Signed out there is nothing to ask but whether the node is back. Whoever has just signed in waits for the answer.
    if (this.phase !== 'out' || !this.reachable) this.timer = setTimeout(() => this.look(), this.reachable && this.phase !== 'starting' ? steady : anxious)
  }

  private signedIn(me: Schemas['Me']) {
    if (this.me && this.me.id !== me.id) {
      this.wipe()
      // They signed in on another tab: this one is not theirs until they unlock it.
      if (this.phase === 'in') this.phase = 'starting'
    }
    this.me = me
    rememberOtherNodes(me.other_nodes)
    if (location.search === '?provider=in') {
      if (beganAtProvider(me)) this.open(me.id)
      history.replaceState(null, '', location.pathname + location.hash)
    }
    sessionStorage.removeItem('provider')
    // The change of a one-time password takes it from here; nobody else needs it.
    if (!me.must_change) this.once = ''
    const leaving = this.phase === 'locked' && this.reason === 'leaving'
    if (me.must_change && !leaving) this.phase = 'change'
    else if (me.must_enrol && !leaving) this.phase = 'enrol'
    else if (this.phase !== 'in' && this.phase !== 'locked') {
      this.reason = (sessionStorage.getItem('locked') as Reason | null) ?? (sessionStorage.getItem('open') === me.id ? 'idle' : 'opened')
      this.phase = sessionStorage.getItem('open') === me.id && !this.left ? 'in' : 'locked'
      if (this.phase === 'in') this.touched = this.noted = Number(sessionStorage.getItem('touched'))
      else sessionStorage.removeItem('open')
    }
    this.answered()
    const isBusy = this.unsent || this.attaching || this.entering
    if (this.phase === 'locked' && this.reason === 'leaving' && me.stamp.connected && !isBusy) void this.leave(true)
  }

  /** The time by which the node stamps records. While its clock is in doubt, that may be months from this device's. */
  get nodeNow() {
    const doubt = this.me?.stamp.clock_doubt
    return doubt ? Date.parse(doubt.trusted) + this.now - this.heard : this.now
  }

  private wipe() {
    for (const f of this.onwipe) f()
  }

  private answered() {
    const back = !this.reachable
    this.heard = this.now = Date.now()
    this.reachable = true
    if (back) for (const f of this.onback) f()
  }

  /** Notes that the node did not answer. */
  silent() {
    this.reachable = false
    if (this.phase === 'starting') this.phase = 'out'
  }

  /** The session is over; what was typed stays for the same person. */
  ended() {
    sessionStorage.clear()
    this.next = false
    this.phase = 'out'
  }

  async enter(login: string, password: string) {
    let signal = AbortSignal.timeout(forever) // for all tries
    const sign = (passkey?: Schemas['PasskeyProof']) => api.POST('/v1/sessions', { body: { login, password, ...(passkey && { passkey }) }, signal })
    await this.entered(patiently(() => sign(), true).catch(async (e) => {
      if (!(e instanceof Refused && e.problem.code === 'passkey_required')) throw e
      const passkey = await (await import('../passkey/passkey')).prove()
      signal = AbortSignal.timeout(forever) // whoever holds it may have taken a while
      return answer(sign(passkey))
    }), password)
  }

  /** Signs in by a passkey alone. */
  async enterBy(passkey: Schemas['PasskeyProof']) {
    await this.entered(answer(api.POST('/v1/sessions/passkey', { body: passkey })))
  }

  private async entered(coming: Promise<Schemas['Session']>, password = '') {
    this.entering = true
    const session = await coming.finally(() => (this.entering = false))
    this.once = password
    this.era++
    this.renewed = this.next = false
    this.open(session.user.id)
    await this.again()
  }

  /** Marks this tab as unlocked for an account that has just proved who it is. */
  private open(id: string) {
    sessionStorage.removeItem('locked')
    sessionStorage.setItem('open', id)
    this.note()
  }

  /** Looks anew at what whoever is signed in may do. */
  async again() {
    this.phase = 'starting'
    await this.look()
  }

  /** Sets a new password, and signs in with it: the change ends every session. */
  async change(old: string, next: string) {
    try {
      await patiently(() => api.PUT('/v1/me/password', { body: { old, new: next }, signal: AbortSignal.timeout(forever) }), true)
    } catch (e) {
      // The change has ended this session, and its answer was lost on the way.
      if (!(e instanceof Refused && e.problem.code === 'unauthenticated')) throw e
    }
    try {
      await this.enter(this.me?.name ?? '', next)
    } catch (e) {
      this.renewed = !(e instanceof Refused && e.problem.code === 'invalid_credentials')
      this.ended()
    }
  }

  lock(reason: Reason) {
    sessionStorage.setItem('locked', reason)
    sessionStorage.removeItem('open')
    this.reason = reason
    this.phase = 'locked'
    // Without this word, the node locks the session when the same time has passed as here.
    if (reason === 'chosen') this.locking = api.DELETE('/v1/me/presence', { signal: AbortSignal.timeout(patience) }).catch(() => {})
  }

  /** Locks the screen, and waits until its person has unlocked it or the session is over. */
  async awaitProof(reason: Reason) {
    if (this.phase === 'in') this.lock(reason)
    while (this.phase === 'locked') await new Promise((ok) => setTimeout(ok, 200))
  }

  async unlock(proof: Schemas['PresenceInput']) {
    await this.locking
    await answer(api.POST('/v1/me/presence', { body: proof }))
    this.open(this.me?.id ?? '')
    this.phase = 'in'
  }

  /**
   * Signs out and forgets everything but what was promised to be sent. A node that can't end
   * a session, since it does not answer or lets nobody in while it is cut off, does so later:
   * the screen stays locked until then.
   */
  async leave(confirmed = false) {
    const hasOpenWork = this.hasUntreatedLead() || this.describeOpenWork() !== ''
    this.asksToLeave = !confirmed && (hasOpenWork || this.unsent > 0 || this.countOpenReferrals() > 0)
    if (this.asksToLeave) return
    this.wipe()
    if (this.unsent) return this.lock('leaving')
    await this.beforeLeaving()
    const ending = api.DELETE('/v1/sessions/current')
    try {
      await answer(ending)
    } catch (e) {
      if (e instanceof Unreachable) this.silent()
      if (!(e instanceof Refused && e.problem.code === 'unauthenticated')) return this.lock('leaving')
    }
    this.era++
    this.me = null
    this.ended()
    const providerSignOut = (await ending).response.headers.get('X-Vigie-Next')
    if (providerSignOut) location.assign(providerSignOut)
  }

  may(permission: string) {
    return this.me?.permissions.includes(permission) ?? false
  }
}

export const session = new Session()
