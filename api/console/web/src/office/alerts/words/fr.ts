export default {
  'alerts.title': 'Quand les fiches donnent une piste',
  'alerts.column': 'Donne une piste',
  'alerts.always': 'Sur ses papiers',
  'alerts.after_question': 'Après une question',
  'alerts.with_document': 'Seulement avec un document inscrit',
  'alerts.never': 'Jamais',
  'alerts.inactive': 'Aucune : inactive',
  'alerts.always.help': 'Donne une piste sur ses papiers, même un nouveau passeport.',
  'alerts.after_question.help':
    'Cette fiche donne une piste après une question : Vigie demande à l’agent une photo, les parents ou le lieu de naissance.',
  'alerts.with_document.help':
    'Cette fiche ne donne de piste qu’avec un document qui y est inscrit : la personne passe avec un nouveau passeport.',
  'alerts.never.help': 'Cette fiche ne donne jamais de piste sur des papiers : la personne passe quels qu’ils soient.',
  'alerts.add': 'Ajoutez si possible :',
  'alerts.anyway': 'Piste au nom seul, par décision',
  'alerts.over_budget':
    'Budget de fausses pistes dépassé : 1 innocent sur {n} a le nom et la date de naissance d’une fiche. Réduisez la liste.',
  'alerts.displaced': 'Donnerait plus facilement une piste sans les fiches des partenaires et les listes publiques.',
  'alerts.word': 'Passerait en mentant.',
  'alerts.word.help':
    'En mentant sur ses parents ou son lieu de naissance, la personne passerait. Une photo ou une date de naissance complète aiderait.',
  'alerts.remedy': 'Ajoutez une date de naissance, une photo ou les noms des parents.',
  'alerts.filter.indistinct': 'À compléter : sans piste si le passeport change',
  'alerts.filter.displaced': 'À compléter : moins bien trouvées à cause d’autres listes',
  'alerts.lists': 'Fiches actives',
  'alerts.own': 'Fiches du pays',
  'alerts.public_lists': 'Listes publiques',
  'alerts.partners': 'Fiches des partenaires',
  'alerts.counted': 'Comptage : {at}.',
  'alerts.count.indistinct':
    '{n, plural, one {# fiche du pays laisse} other {# fiches du pays laissent}} passer la personne avec un nouveau passeport.',
  'alerts.count.displaced':
    '{n, plural, one {# fiche du pays est moins bien trouvée} other {# fiches du pays sont moins bien trouvées}} à cause des fiches des' +
    ' partenaires et des listes publiques.',
  'alerts.none.displaced': 'Aucune fiche du pays n’est moins bien trouvée à cause des fiches des partenaires ou des listes publiques.',
  'alerts.partners.later':
    'Les fiches d’un nouveau partenaire arrivent plus tard et partagent le budget de fausses pistes avec les vôtres : revenez voir ici.',
  'alerts.show.indistinct': 'Voir les fiches à compléter',
  'alerts.show.displaced': 'Voir les fiches moins bien trouvées',
  'alerts.change': 'Quand les fiches donnent une piste, avant et après',
  'alerts.change.displaced': 'Fiches du pays moins bien trouvées : {before} avant, {after} après.',
  'alerts.change.worse':
    'Au moins {n, plural, one {# fiche déjà inscrite donne} other {# fiches déjà inscrites donnent}} moins facilement une ' +
    'piste, car la liste est plus longue.',
  'alerts.counting': 'Comptage des fiches qui donnent une piste…',
  'alerts.uncounted': 'Le serveur n’a pas compté quand les fiches donnent une piste, avant et après. Voyez la liste des fiches.',
  'alerts.namesake': 'Comme homonyme',
  'alerts.namesake.help':
    'Avec un nouveau passeport, la personne ne va en deuxième ligne que comme homonyme. Sur une liste plus longue, elle passera.',
}
