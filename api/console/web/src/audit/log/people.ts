import type { Schemas } from '../../lib/api'

type Actor = Schemas['AuditActor']

/** Adds up the summaries of two periods that follow each other. */
export function joinPeople(older: Actor[] = [], newer: Actor[] = []): Actor[] {
  const people = structuredClone(older)
  for (const person of newer) {
    const known = people.find(({ principal }) => principal === person.principal)
    if (!known) {
      people.push(person)
      continue
    }
    known.last = person.last
    for (const act of person.acts) {
      const same = known.acts.find(({ operation, refused }) => operation === act.operation && refused === act.refused)
      if (same) same.count += act.count
      else known.acts.push(act)
    }
  }
  return people
}
