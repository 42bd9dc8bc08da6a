export default {
  'start.title': 'Premiers pas',
  'start.done': ' (fait)',
  'start.accounts': 'Des comptes',
  'start.accounts.help':
    'Donnez à chaque agent son propre compte. Ajoutez un second administrateur : certaines décisions se prennent à deux.',
  'start.accounts.go': 'Ouvrir les comptes',
  'start.list': 'Une première liste',
  'start.list.help':
    'Importez le tableur de votre service tel quel, ou inscrivez une personne. Un brouillon n’est trouvé qu’une fois activé.',
  'start.list.import': 'Partir d’un tableur',
  'start.list.write': 'Inscrire une personne',
  'start.search': 'Un premier essai',
  'start.search.help': 'Tapez le nom d’une personne de la liste, même mal écrit, et sa naissance. Vous verrez ce que verra l’agent.',
  'start.search.go': 'Faire un essai',
  'start.ready': 'Vigie est prête pour les agents. Ensuite, avec le guide d’exploitation : les sauvegardes, puis deux serveurs de plus.',
  'start.hide': 'Ne plus afficher',
}
