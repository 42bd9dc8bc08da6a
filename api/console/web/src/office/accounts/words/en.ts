export default {
  'offices.new': 'This name is new. Check that it is not in the list already, spelled otherwise.',
  'offices.host': 'This is {name}, which runs Vigie. Leave it empty to give its rights.',
  'offices.flagged': 'Service to check',
}
