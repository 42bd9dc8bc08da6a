export default {
  'objects.title': 'Boat, vehicle or phone',
  'objects.none': 'Nothing to report on this object. That says nothing about whoever uses it.',
  'objects.more': 'More entries name this object: call the second line.',
  'objects.unreadable': 'Nothing was searched. Type one whole name or number.',
  'objects.person': 'Linked person',
  'objects.owner': 'Listing service',
}
