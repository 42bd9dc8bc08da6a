export default {
  'find.label': 'Name, ticket, case or post',
  'find.stop': 'Traveller № {ticket}',
  'find.post': 'Post {name}',
  'find.entries': 'Search the entries for “{words}”',
  'find.no_ticket': 'No traveller has had this ticket in the last 30 days.',
  'find.none': 'Nothing here has this name.',
  'menu.help': 'Help with this page',
}
