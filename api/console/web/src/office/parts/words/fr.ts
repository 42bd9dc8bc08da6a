const fr = {
  'clash.title': 'Quelqu’un a changé les mêmes champs que vous',
  'clash.help': 'Rien n’est enregistré. Choisissez la valeur à garder pour chaque champ.',
  'clash.mine': 'Garder la mienne',
  'clash.theirs': 'Prendre la sienne',
  'tocall.any':
    'Ces postes ou partenaires n’ont pas confirmé un retrait ou une correction, et peuvent retenir quelqu’un à tort. Appelez-les.',
  'tocall.entry': 'Ces postes ou partenaires ont peut-être encore cette fiche. Appelez-les.',
  'tocall.ahead': 'Ces postes sont isolés et ne l’apprendront pas. Appelez-les.',
  'tocall.unknown': 'On ignore si tous les postes sont à jour.',
  'tocall.no_phone': 'sans numéro de téléphone',
  'tocall.contact': 'dernier contact le {at}',
  'unsaved.drop': 'Votre saisie n’est pas enregistrée. L’abandonner ?',
}

export default fr
export type Words = Record<keyof typeof fr, string>
