import type { Schemas } from '../lib/api'

// The device remembers the cluster's other nodes, because they are needed when its own node can't name them.
const storageKey = 'nodes'

export function rememberOtherNodes(nodes: Schemas['OtherNode'][] = []) {
  if (nodes.length) localStorage.setItem(storageKey, JSON.stringify(nodes))
  else localStorage.removeItem(storageKey)
}

export const listOtherNodes = () => JSON.parse(localStorage.getItem(storageKey) ?? '[]') as Schemas['OtherNode'][]
