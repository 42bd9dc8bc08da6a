import type { Words } from './fr'

const en: Words = {
  'shift.period': 'last 12 hours',
  'shift.searches': 'Searches at this post',
  'shift.alerts': 'With an alert',
  'shift.waiting': 'Waiting',
  'shift.confirmed': 'Confirmed',
  'shift.list.waiting': 'At the second line',
  'shift.list.decided': 'Decided',
  'shift.none': 'You have given no verdict.',
  'shift.new': 'New',
  'shift.unnamed': 'Entry without a name to show',
}

export default en
