import type { Words } from './fr'

const en: Words = {
  'shift.period': 'last 12 hours',
  'shift.searches': 'Searches at this post',
  'shift.alerts': 'With a lead',
  'shift.confirmed': 'Confirmed',
  'shift.skipped': 'Skipped leads and questions',
  'shift.list.waiting': 'At the second line',
  'shift.list.decided': 'Decided',
  'shift.none': 'You have given no verdict.',
  'shift.compare': 'Compare with the traveller who waits at the second line.',
  'shift.back': 'Back to the desk',
  'shift.list.colleagues': 'Finished by your colleagues ({n})',
  'shift.list.new': 'New',
  'shift.measure': 'Record what followed',
  'shift.since': 'For {age}',
  'stranded.title': 'Lead of {name}, {time}',
  'stranded.waits': 'This device could not send it to the second line. The traveller may still be waiting.',
  'stranded.send': 'Send it now',
  'stranded.sent': 'Sent, without the traveller’s photo and data: tell the supervisor who it is.',
  'stranded.known': 'The second line had already received it.',
  'stranded.refused': 'It can no longer be sent. Tell the supervisor, and search the traveller again.',
  'shift.none.more': 'The travellers whom you refer will appear here, with the decision on each.',
}

export default en
