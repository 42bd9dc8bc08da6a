export default {
  'nav.today': 'Today',
  'nav.border': 'Border',
  'nav.lists': 'List',
  'nav.country': 'Country',
  'nav.imports': 'Imports',
}
