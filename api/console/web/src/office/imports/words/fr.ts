export default {
  'leaving.executed': 'Exécuté : la procédure continue si l’identité est confirmée.',
  'leaving.lifted': 'Levé : toute personne retenue est relâchée.',
  'leaving.mistaken': 'Erreur : toute personne retenue est relâchée.',
  'leaving.expired': 'Expiré : le poste qui retient quelqu’un vous appelle.',
  'leaving.unstated': 'Fin non précisée : le poste qui retient quelqu’un vous appelle.',
  'leaving.merged': 'fiche fusionnée : retirez-la vous-même si aucune autre ligne ou liste ne la demande',
  'leaving.held': 'Une personne est retenue : {place}, {day}',
  'leaving.waiting': 'Une personne attend une décision : {place}, {day}',
  'leaving.unknown': 'Impossible de savoir qui est retenu : demandez aux postes.',
  'leaving.takenOff': 'Une fiche de cette personne, ou d’une personne semblable, a été retirée. Vérifiez avant de l’inscrire.',
}
