const fr = {
  'shift.period': '12 dernières heures',
  'shift.searches': 'Recherches à ce poste',
  'shift.alerts': 'Avec une alerte',
  'shift.waiting': 'En attente',
  'shift.confirmed': 'Confirmées',
  'shift.list.waiting': 'En deuxième ligne',
  'shift.list.decided': 'Décidées',
  'shift.none': 'Vous n’avez donné aucun verdict.',
  'shift.compare': 'Comparez avec le voyageur qui attend en deuxième ligne.',
  'shift.back': 'Retour au guichet',
  'shift.new': 'Nouveau',
}

export default fr
export type Words = Record<keyof typeof fr, string>
