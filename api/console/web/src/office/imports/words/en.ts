export default {
  'leaving.executed': 'Executed: the case of a confirmed hit goes on.',
  'leaving.lifted': 'Lifted: whoever is held is released.',
  'leaving.mistaken': 'Mistaken: whoever is held is released.',
  'leaving.expired': 'Expired: a post that holds somebody calls you.',
  'leaving.unstated': 'No kind stated: a post that holds somebody calls you.',
  'leaving.merged': 'merged entry: withdraw it yourself if no other row or list wants it',
  'leaving.held': 'Somebody is held: {place}, {day}',
  'leaving.waiting': 'Somebody waits for a decision: {place}, {day}',
  'leaving.unknown': 'It could not be read who is held: ask the posts.',
  'leaving.takenOff': 'An entry of this person, or of somebody similar, has been withdrawn. Check before you list them.',
}
