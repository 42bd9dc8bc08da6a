import { type Action, chooseRole, readState, type Role, runAction, type State } from './server'
import { type Scene, steps } from './steps'

/** A screen of the console, and the place in the tour if it is part of it. */
export type View = Pick<Scene, 'role' | 'screen' | 'search'> & { text?: Scene['text']; place?: { step: number; scene: number } }

/**
 * Where the visitor is. The browser's history holds that, so that a reload keeps it. It is not in the address, because a link from
 * another site must not start a step.
 */
class Visit {
  state = $state.raw<State>()
  /** The start page is shown while there is no view. */
  view = $state.raw<View>()
  isBusy = $state(false)
  problem = $state('')

  /** Does one thing at a time, and then reads what has become of the country. */
  async attempt(work: () => Promise<unknown> = async () => {}): Promise<void> {
    if (this.isBusy) return
    this.isBusy = true
    this.problem = ''
    try {
      await work()
      this.state = await readState()
    } catch (e) {
      this.problem = e instanceof Error ? e.message : String(e)
    }
    this.isBusy = false
  }

  private async show(view: View): Promise<void> {
    const account = await chooseRole(view.role)
    // The console shares this tab's storage, and asks for the password unless it finds these marks.
    sessionStorage.clear()
    sessionStorage.setItem('open', account)
    sessionStorage.setItem('touched', String(Date.now()))
    if (this.view || history.state) history.replaceState(view, '')
    else history.pushState(view, '')
    this.view = view
  }

  /** Shows what the history holds, after a reload or a step back. The scene's action has run, and does not run again. */
  resume = () => this.attempt(async () => {
    if (history.state) await this.show(history.state)
    else this.view = undefined
  })

  enter = (role: Role) => this.attempt(() => this.show({ role, screen: '' }))
  run = (action: Action) => this.attempt(() => runAction(action))

  leave = () => {
    history.replaceState(null, '')
    this.view = undefined
  }

  /** Shows a scene of the tour. Each puts right what the visitor has changed, and a step's first also what earlier steps have left. */
  play = (step: number, index = 0) => this.attempt(async () => {
    const scene = steps[step]!.scenes[index]!
    await runAction(index === 0 ? 'reset' : 'prepare')
    const id = scene.action ? await runAction(scene.action) : ''
    await new Promise((resume) => setTimeout(resume, scene.delay))
    await this.show({ ...scene, screen: scene.screen + id, place: { step, scene: index } })
  })

  listVisitor = (photo: () => Promise<Blob>) => this.attempt(async () => {
    await runAction('list-visitor', await photo())
    await this.show({ role: 'officer', screen: 'search', text: 'self.listed' })
  })
}

export const visit = new Visit()
