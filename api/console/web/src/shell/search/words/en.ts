export default {
  'find.label': 'Name, ticket, case or post',
  'find.stop': 'Traveller № {ticket}',
  'find.post': 'Post {name}',
  'find.entries': 'Search the entries for “{words}”',
  'find.document': 'Reported document {number}, {issuer}',
  'find.log.entry': 'Search the log for the person or case “{words}”',
  'find.log.post': 'Search the log for the post “{words}”',
  'find.no_own_ticket': 'No recent stop on your service’s entries has this ticket.',
  'find.no_ticket': 'No traveller has had this ticket in the last 30 days.',
  'find.none': 'Nothing here has this name.',
  'menu.help': 'Help with this page',
}
