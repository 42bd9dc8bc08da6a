import { session } from '../shell/kit'

type Kept = { values: object; makeBlank: () => object }

// eslint-disable-next-line svelte/prefer-svelte-reactivity -- The values are reactive, and nothing shows which forms there are.
const forms = new Map<string, Kept>()
session.onwipe.add(() => forms.clear())

/**
 * Returns the fields of a form, which outlast other tabs and screens. They are in memory alone, and go when the person signs out.
 * name tells the form from all others, and from itself on another entry. A password or another secret never belongs here.
 */
export function keepTyped<Values extends object>(name: string, makeBlank: () => Values): Values {
  const values = $state(makeBlank())
  if (!forms.has(name)) forms.set(name, { values, makeBlank })
  return forms.get(name)!.values as Values
}

/** Empties a form that was sent or given up. */
export function clearTyped(values: object): void {
  for (const form of forms.values()) if (form.values === values) Object.assign(values, form.makeBlank())
}
