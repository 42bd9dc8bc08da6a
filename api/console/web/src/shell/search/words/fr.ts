export default {
  'find.label': 'Nom, ticket, dossier ou poste',
  'find.stop': 'Voyageur № {ticket}',
  'find.post': 'Poste {name}',
  'find.entries': 'Chercher « {words} » dans les fiches',
  'find.no_ticket': 'Aucun voyageur n’a eu ce ticket ces 30 derniers jours.',
  'find.none': 'Rien ne porte ce nom ici.',
  'menu.help': 'Aide sur cette page',
}
