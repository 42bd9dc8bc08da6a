export default {
  'nav.today': 'Hoje',
  'nav.border': 'Fronteira',
  'nav.lists': 'Lista',
  'nav.country': 'País',
  'nav.imports': 'Importações',
}
