const fr = {
  'clash.title': 'Quelqu’un a changé les mêmes champs que vous',
  'clash.help': 'Rien n’est enregistré. Choisissez la valeur à garder pour chaque champ.',
  'clash.mine': 'Garder la mienne',
  'clash.theirs': 'Prendre la sienne',
  'unsaved.drop': 'Votre saisie n’est pas enregistrée. L’abandonner ?',
}

export default fr
export type Words = Record<keyof typeof fr, string>
