export default {
  'objects.title': 'Embarcation, véhicule, téléphone',
  'objects.none': 'Rien à signaler sur cet objet. Cela ne dit rien de son utilisateur.',
  'objects.more': 'D’autres fiches citent cet objet : appelez la deuxième ligne.',
  'objects.unreadable': 'Rien n’a été cherché. Saisissez un seul nom ou numéro, en entier.',
  'objects.person': 'Personne liée',
  'objects.owner': 'Service signalant',
  'objects.found': 'Objet signalé',
  'objects.user': 'Contrôler son utilisateur',
  'objects.spelling': 'L’orthographe peut varier, et deux embarcations porter le même nom : comparez aussi l’immatriculation.',
  'objects.boat.hint': 'Donnez le nom entier, avec son numéro. Essayez aussi l’immatriculation.',
}
