export default {
  'nav.today': 'Aujourd’hui',
  'nav.border': 'Frontière',
  'nav.lists': 'Liste',
  'nav.country': 'Pays',
  'nav.imports': 'Imports',
}
