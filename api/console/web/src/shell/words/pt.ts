export default {
  'nav.today': 'Hoje',
  'nav.border': 'Fronteira',
  'nav.lists': 'Listas',
  'nav.oversight': 'Supervisão',
  'nav.system': 'Sistema',
}
