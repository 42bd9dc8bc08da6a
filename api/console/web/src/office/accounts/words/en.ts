export default {
  'account.seen': 'Last sign-in: {day}',
  'account.unseen': 'No sign-in recorded',
  'key.maker': 'Created by {name}',
  'key.maker_gone': 'Its creator has lost access',
  'key.outlives': 'Outlasts the key that made it',
  'keys.left': 'These keys still work, although their creator has lost access: {labels}. Replace or revoke them.',
  'offices.new': 'This name is new. Check that it is not in the list already, spelled otherwise.',
  'offices.host': 'This is {name}, which runs Vigie. Leave it empty to give its rights.',
  'staff.renewal': 'A new one-time password comes with this change, since {post} holds the present one.',
  'staff.at': 'signs in at {post}',
  'staff.from_home': 'kept at the centre',
  'offices.flagged': 'Service to check',
}
