export default {
  'examples.none': 'Not listed',
  'examples.face': 'Face alone',
  'examples.name': 'Misspelt name',
  'examples.passport': 'Listed passport',
  'examples.partner': 'Listed by Mali',
  'examples.stolen': 'Stolen document',
  'examples.question': 'A question',
  'examples.unsettled': 'No answer',
  'examples.paperless': 'No papers',
  'examples.help': 'The identities are made up. “Face alone” searches the listed photo itself.',
  'examples.failed': 'This example’s photo is not available. Choose a photo below.',
  'example.go': 'Try an example',
}
