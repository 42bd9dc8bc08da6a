export default {
  'find.label': 'Nom, ticket, dossier ou poste',
  'find.stop': 'Voyageur № {ticket}',
  'find.post': 'Poste {name}',
  'find.entries': 'Chercher « {words} » dans les fiches',
  'find.document': 'Document signalé {number}, {issuer}',
  'find.log.entry': 'Chercher la personne ou l’affaire « {words} » dans le journal',
  'find.log.post': 'Chercher le poste « {words} » dans le journal',
  'find.no_own_ticket': 'Aucun contrôle récent sur les fiches de votre service n’a ce ticket.',
  'find.no_ticket': 'Aucun voyageur n’a eu ce ticket ces 30 derniers jours.',
  'find.none': 'Rien ne porte ce nom ici.',
  'menu.help': 'Aide sur cette page',
}
