// The tour. The actions are those of cmd/internal/cli/demo/tour.go, and the persons those of cast.go.
import type { Action, Role, Traveller } from './server'
import type fr from './words/fr'

type Key = keyof typeof fr
/** What an officer types at the desk, by the ids of its fields, and whose photo he takes. */
export type Search = { typed: Record<string, string>; photo?: Traveller }

export type Scene = {
  text: Key
  /** Runs before the scene is shown. It does what the visitor has left undone, and its result is added to the screen's address. */
  action?: Action
  /** How long the country needs to show what the action has done, in milliseconds. */
  delay?: number
  role: Role
  screen: string
  search?: Search
  /** What the button that leads on says, if it does more than that. */
  next?: Key
}

const misspelt = { typed: { name: 'Mamadu Seku Jallow', year: '1984' } }
const namesake: Search = { typed: { name: 'Mamadou Sékou Diallo', day: '17', month: '05', year: '1984' }, photo: 'namesake' }
const smuggler: Search = { typed: { name: 'Victor Almeran', day: '11', month: '02', year: '1993' }, photo: 'smuggler' }
const foreigner = { typed: { name: 'Karim Belvarez', day: '23', month: '10', year: '1988' } }

export const steps: { id: 'name' | 'namesake' | 'cut' | 'neighbour' | 'leader'; scenes: Scene[] }[] = [
  { id: 'name', scenes: [{ text: 'name.lead', role: 'officer', screen: 'search', search: misspelt }] },
  {
    id: 'namesake',
    scenes: [
      { text: 'namesake.desk', role: 'officer', screen: 'search', search: namesake },
      { text: 'namesake.compare', action: 'refer-namesake', role: 'supervisor', screen: 'second/' },
      { text: 'namesake.free', action: 'free-namesake', role: 'supervisor', screen: 'second/' },
    ],
  },
  {
    id: 'cut',
    scenes: [
      { text: 'cut.before', role: 'administrator', screen: 'today', next: 'demo.cut' },
      { text: 'cut.noticed', action: 'cut', delay: 6000, role: 'administrator', screen: 'today' },
      { text: 'cut.desk', action: 'cut', role: 'edge-officer', screen: 'search', search: smuggler },
      { text: 'cut.arrest', action: 'confirm-smuggler', role: 'edge-supervisor', screen: 'second/', next: 'demo.mend' },
      { text: 'cut.after', action: 'report-smuggler', role: 'keeper', screen: 'entries/' },
    ],
  },
  {
    id: 'neighbour',
    scenes: [
      { text: 'neighbour.desk', role: 'officer', screen: 'search', search: foreigner },
      { text: 'neighbour.arrest', action: 'confirm-foreigner', role: 'supervisor', screen: 'second/' },
      { text: 'neighbour.report', action: 'report-foreigner', role: 'neighbour', screen: 'entries/' },
    ],
  },
  {
    id: 'leader',
    scenes: [
      { text: 'leader.before', role: 'administrator', screen: 'today', next: 'demo.kill' },
      { text: 'leader.dead', action: 'kill', role: 'administrator', screen: 'today' },
      { text: 'leader.desk', role: 'officer', screen: 'search', search: misspelt, next: 'demo.revive' },
      { text: 'leader.after', action: 'revive', role: 'administrator', screen: 'today' },
    ],
  },
]
