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
  'shift.compare': 'Compare with the traveller who waits at the second line.',
  'shift.back': 'Back to the desk',
  'shift.new': 'New',
}

export default en
