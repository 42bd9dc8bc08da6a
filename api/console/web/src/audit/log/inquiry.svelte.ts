import { session } from '../../account/session.svelte'
import { findDay } from './days'
import { Trail } from './trail.svelte'

const usualDays = 30

function makeBlankForm() {
  return { entry: '', account: '', post: '', reason: '', since: findDay(session.nodeNow, usualDays), until: '' }
}

/** The auditor's question and its answer. They outlast the lock and other screens, and go with the person. */
export const form = $state(makeBlankForm())
export const trail = new Trail()

export function clearInquiry() {
  Object.assign(form, makeBlankForm())
  trail.clear()
}

session.onwipe.add(clearInquiry)
