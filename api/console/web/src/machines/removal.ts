/** A node that was just removed, and what became of its copies of travellers. */
export type Removal = { name: string; erasure: 'erased' | 'kept' | 'unconfirmed' }

/** Reads the answer to a removal. A node of an older version says nothing, and has had nothing erased. */
export function readErasure(response: Response): Removal['erasure'] {
  const said = response.headers.get('X-Vigie-Travellers')
  return said === 'erased' || said === 'kept' ? said : 'unconfirmed'
}
