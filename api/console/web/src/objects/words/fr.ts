export default {
  'objects.title': 'Embarcation, véhicule, téléphone',
  'objects.none': 'Rien à signaler sur cet objet. Cela ne dit rien de son utilisateur.',
  'objects.more': 'D’autres fiches citent cet objet : appelez la deuxième ligne.',
  'objects.unreadable': 'Rien n’a été cherché. Saisissez un seul nom ou numéro, en entier.',
  'objects.person': 'Personne liée',
  'objects.owner': 'Service signalant',
}
