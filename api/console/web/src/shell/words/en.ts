export default {
  'nav.today': 'Today',
  'nav.border': 'Border',
  'nav.lists': 'Lists',
  'nav.oversight': 'Oversight',
  'nav.system': 'System',
}
