// The demonstration's own requests, which cmd/internal/cli/demo answers.
export const mainRoles = ['officer', 'supervisor', 'keeper', 'administrator', 'auditor'] as const
export type Role = (typeof mainRoles)[number] | 'edge-officer' | 'edge-supervisor' | 'neighbour'
export type Traveller = 'namesake' | 'smuggler' | 'foreigner'
type Verb = 'refer' | 'free' | 'confirm' | 'report'
export type Action = 'reset' | 'prepare' | 'cut' | 'mend' | 'kill' | 'revive' | 'list-visitor' | `${Verb}-${Traveller}`

export type State = {
  has_faces: boolean
  has_portraits: boolean
  keeps_data: boolean
  is_cut: boolean
  is_killed: boolean
  /** An officer's API key, and a search to try it with. */
  key: string
  search: object
}

async function ask(path: string, init?: RequestInit): Promise<Response> {
  const response = await fetch(`/demo/api/${path}`, init)
  if (!response.ok) throw new Error(await response.text())
  return response
}

export const readState = async (): Promise<State> => (await ask('state')).json()
export const readPhoto = async (traveller: Traveller): Promise<Blob> => (await ask(`photos/${traveller}`)).blob()

/** Makes this browser act in a role, and returns the id of its account. */
export const chooseRole = async (role: Role): Promise<string> => (await ask(`roles/${role}`, { method: 'POST' })).json()

/** Runs an action, and returns the id of the record or entry that it concerns. */
export const runAction = async (action: Action, photo?: Blob): Promise<string> =>
  (await ask(`actions/${action}`, { method: 'POST', body: photo })).json()
