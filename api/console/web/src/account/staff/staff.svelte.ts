import { base64 } from '../../camera/photo'
import { answer, api, type Schemas, Sending, session } from '../../office/kit'
import { warnBeforeUnload } from '../../office/parts/unsaved'

/** The import of a staff sheet. It outlives its page, so a screen that locks itself loses no password. */
class StaffImport {
  readonly sending = new Sending()
  plan = $state.raw<Schemas['StaffImport'] | null>(null)
  done = $state.raw<Schemas['StaffChange'][]>([])
  problems = $state.raw<Schemas['StaffProblem'][]>([])
  remaining = $state(0)
  hasBegun = $state(false)
  private sheet: Schemas['StaffSheet'] = { file: '' }

  get slips() {
    return this.done.filter((change) => change.one_time_password).sort((a, b) => (a.post ?? '').localeCompare(b.post ?? ''))
  }

  /** The logins whose password was in an answer that never arrived. */
  get lost() {
    const arrived = this.slips.map((change) => change.login)
    const due = this.hasBegun && !this.remaining ? (this.plan?.changes ?? []) : []
    return due.filter((change) => change.new_password && !arrived.includes(change.login)).map((change) => change.login)
  }

  async read(file: File) {
    this.clear()
    await this.makePlan({ file: await base64({ bytes: file }) })
  }

  async makePlan(choices: Partial<Schemas['StaffSheet']>) {
    this.sheet = { ...this.sheet, ...choices }
    this.plan = (await this.send({ ...this.sheet, dry_run: true })) ?? null
  }

  /** Sends the sheet until nothing remains. After a failure it can be called again. */
  async apply() {
    const posts = (this.plan?.changes ?? []).flatMap((change) => change.post ?? [])
    const body = { ...this.sheet, new_posts: posts.filter((post, i) => posts.indexOf(post) === i) }
    this.hasBegun = true
    do {
      const part = await this.send(body)
      if (!part) return
      this.done = [...this.done, ...part.changes]
    } while (this.remaining && !this.problems.length)
  }

  private async send(body: Schemas['StaffSheet']) {
    const got = await this.sending.run(null, (_, signal) => answer(api.POST('/v1/staff-imports', { body, signal })))
    if (!got) return
    this.problems = got.problems
    this.remaining = got.remaining
    return got
  }

  clear() {
    this.sending.cancel()
    this.sending.problem = null
    this.plan = null
    this.done = []
    this.problems = []
    this.hasBegun = false
    this.sheet = { file: '' }
  }
}

export const staff = new StaffImport()

session.onwipe.add(() => staff.clear())
warnBeforeUnload(() => staff.hasBegun)
