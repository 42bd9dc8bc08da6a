export default {
  'examples.none': 'Rien à signaler',
  'examples.face': 'Visage seul',
  'examples.name': 'Nom mal écrit',
  'examples.passport': 'Passeport fiché',
  'examples.partner': 'Fiche du Mali',
  'examples.stolen': 'Document volé',
  'examples.question': 'Question à poser',
  'examples.unsettled': 'Sans réponse',
  'examples.paperless': 'Sans papiers',
  'examples.help': 'Les identités sont fictives. « Visage seul » cherche la photo inscrite elle-même.',
  'examples.failed': 'La photo de cet exemple est indisponible. Choisissez une photo ci-dessous.',
  'example.go': 'Essayer un exemple',
}
