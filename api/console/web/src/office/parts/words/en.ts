import type { Words } from './fr'

const en: Words = {
  'clash.title': 'Someone else changed the same fields as you',
  'clash.help': 'Nothing is saved yet. Choose the value to keep for each field.',
  'clash.mine': 'Keep mine',
  'clash.theirs': 'Take theirs',
  'unsaved.drop': 'What you typed is not saved. Discard it?',
}

export default en
