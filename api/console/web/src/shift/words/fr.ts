const fr = {
  'shift.period': '12 dernières heures',
  'shift.searches': 'Recherches à ce poste',
  'shift.alerts': 'Avec une alerte',
  'shift.waiting': 'En attente',
  'shift.confirmed': 'Confirmées',
  'shift.list.waiting': 'En deuxième ligne',
  'shift.list.decided': 'Décidées',
  'shift.none': 'Vous n’avez donné aucun verdict.',
  'shift.new': 'Nouveau',
  'shift.unnamed': 'Fiche sans nom à montrer',
}

export default fr
export type Words = Record<keyof typeof fr, string>
