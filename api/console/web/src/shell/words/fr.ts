export default {
  'nav.today': 'Aujourd’hui',
  'nav.border': 'Frontière',
  'nav.lists': 'Listes',
  'nav.oversight': 'Suivi',
  'nav.system': 'Système',
}
