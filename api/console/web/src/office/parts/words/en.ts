import type { Words } from './fr'

const en: Words = {
  'clash.title': 'Someone else changed the same fields as you',
  'clash.help': 'Nothing is saved yet. Choose the value to keep for each field.',
  'clash.mine': 'Keep mine',
  'clash.theirs': 'Take theirs',
  'tocall.any': 'These posts or partners have not confirmed a withdrawal or a correction, and may stop somebody wrongly. Call them.',
  'tocall.entry': 'These posts or partners may still have this entry. Call them.',
  'tocall.ahead': 'These posts are cut off and will not learn of it. Call them.',
  'tocall.unknown': 'It is not known whether every post is up to date.',
  'tocall.no_phone': 'no phone number',
  'tocall.contact': 'last contact {at}',
  'unsaved.drop': 'What you typed is not saved. Discard it?',
}

export default en
