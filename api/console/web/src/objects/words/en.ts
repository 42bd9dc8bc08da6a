export default {
  'objects.title': 'Boat, vehicle or phone',
  'objects.none': 'Nothing to report on this object. That says nothing about whoever uses it.',
  'objects.more': 'More entries name this object: call the second line.',
  'objects.unreadable': 'Nothing was searched. Type one whole name or number.',
  'objects.person': 'Linked person',
  'objects.owner': 'Owner',
  'objects.found': 'Listed object',
  'objects.user': 'Check whoever uses it',
  'objects.spelling': 'Spellings vary, and two boats may share a name: compare the registration too.',
  'objects.boat.hint': 'Give the whole name, with its number. Try the registration too.',
}
