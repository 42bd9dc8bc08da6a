import { answer, api, Refused, type Schemas, Sending } from '../../office/kit'

type Finding = Schemas['FaceFinding'] & { repaired?: boolean }

/** A check of all stored photos, page by page, and the repair of those that are upside down. */
export class FaceCheck {
  findings = $state<Finding[]>([])
  checked = $state(0)
  stage = $state<'new' | 'begun' | 'done'>('new')
  readonly reading = new Sending()
  readonly repairing = new Sending()
  private cursor = ''

  get repairable() {
    return this.findings.filter((f) => f.problem === 'upside_down' && !f.repaired)
  }

  /** Goes on where it was paused or refused, and otherwise begins anew. */
  async run() {
    if (this.stage !== 'begun') [this.findings, this.checked, this.cursor, this.stage] = [[], 0, '', 'begun']
    do {
      const query = this.cursor ? { cursor: this.cursor } : {}
      const page = await this.reading.run(query, (_, signal) => answer(api.GET('/v1/faces/check', { params: { query }, signal })))
      if (!page) return
      this.findings.push(...page.items)
      this.checked += page.checked
      this.cursor = page.next ?? ''
    } while (this.cursor)
    this.stage = 'done'
  }

  /** Repairs one photo after the other, and stops at a refusal. A face or an entry that is gone by now is dropped. */
  async repair(reason: string) {
    for (const finding of this.repairable) {
      const path = { entry: finding.entry_id, face: finding.face_id }
      const got = await this.repairing.run([path, reason], (_, signal) =>
        answer(api.POST('/v1/entries/{entry}/faces/{face}/repair', { params: { path }, body: { reason }, signal })),
      )
      const problem = this.repairing.problem
      if (got) finding.repaired = true
      else if (problem instanceof Refused && ['not_found', 'bad_transition'].includes(problem.problem.code)) {
        this.findings = this.findings.filter((f) => f !== finding)
      } else return false
    }
    return true
  }
}
