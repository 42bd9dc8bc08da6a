const fr = {
  'shift.period': '12 dernières heures',
  'shift.searches': 'Recherches à ce poste',
  'shift.alerts': 'Avec une piste',
  'shift.confirmed': 'Confirmés',
  'shift.skipped': 'Pistes et questions laissées',
  'shift.list.waiting': 'En deuxième ligne',
  'shift.list.decided': 'Décidées',
  'shift.none': 'Vous n’avez donné aucun verdict.',
  'shift.compare': 'Comparez avec le voyageur qui attend en deuxième ligne.',
  'shift.back': 'Retour au guichet',
  'shift.list.colleagues': 'Terminées par vos collègues ({n})',
  'shift.list.new': 'Nouveau',
  'shift.measure': 'Noter la suite donnée',
  'shift.since': 'Depuis {age}',
  'stranded.title': 'Piste de {name}, {time}',
  'stranded.waits': 'Cet appareil n’a pas pu l’envoyer en deuxième ligne. Le voyageur attend peut-être encore.',
  'stranded.send': 'L’envoyer maintenant',
  'stranded.sent': 'Envoyée, sans la photo ni les données du voyageur : dites au superviseur de qui il s’agit.',
  'stranded.known': 'La deuxième ligne l’avait déjà reçue.',
  'stranded.refused': 'Elle ne peut plus être envoyée. Prévenez le superviseur, et cherchez de nouveau le voyageur.',
  'shift.none.more': 'Les voyageurs que vous envoyez en deuxième ligne apparaîtront ici, avec la décision.',
}

export default fr
export type Words = Record<keyof typeof fr, string>
