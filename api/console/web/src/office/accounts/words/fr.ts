export default {
  'account.seen': 'Dernière connexion : {day}',
  'account.unseen': 'Aucune connexion notée',
  'key.maker': 'Créée par {name}',
  'key.maker_gone': 'Son auteur n’a plus accès',
  'key.outlives': 'Survit à la clé qui l’a créée',
  'keys.left': 'Ces clés restent valables, alors que leur auteur n’a plus accès : {labels}. Remplacez-les ou révoquez-les.',
  'offices.new': 'Ce nom est nouveau. Vérifiez qu’il n’est pas déjà dans la liste, écrit autrement.',
  'offices.host': 'C’est {name}, qui gère Vigie. Laissez vide pour donner ses droits.',
  'staff.renewal': 'Ce changement donne un nouveau mot de passe provisoire, car {post} détient l’actuel.',
  'staff.at': 'se connecte à {post}',
  'staff.from_home': 'tenu au centre',
  'offices.flagged': 'Service à vérifier',
}
