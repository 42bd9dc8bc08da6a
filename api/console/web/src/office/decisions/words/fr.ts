export default {
  'decisions.title': 'Refus et décisions',
  'decisions.none': 'Rien n’est refusé, et rien n’attend de décision.',
  'decisions.help': 'Une fiche ou un document d’un partenaire se refuse depuis la liste.',
  'decisions.item': 'Objet',
  'decisions.state': 'État',
  'decisions.previous': 'Page précédente',
  'decisions.next': 'Page suivante',
  'decisions.reference': 'Numéro de la décision',
  'decisions.reference.hint': 'Le numéro seul, jamais le motif.',
  'decisions.unsent': 'Avis au partenaire : attend votre accord',
  'decisions.withheld': 'Avis non transmis',
  'decisions.unreviewed': 'Refus à contrôler par un second administrateur',
  'decisions.refused': 'Refus contrôlé',
  'decisions.same_person': 'Sans effet : vise peut-être la personne d’une fiche refusée',
  'decisions.action': 'Sans effet : cette mesure attend votre décision',
  'decisions.accepted': 'Demande acceptée',
  'decide.refuse': 'Refuser dans notre pays',
  'decide.review': 'Maintenir le refus',
  'decide.accept': 'Accepter',
  'decide.send': 'Transmettre',
  'decide.withhold': 'Ne pas transmettre',
  'decide.refuse.help':
    'Nos postes n’auront plus cette piste, et qui est retenu à ce seul titre sera relâché. Le partenaire n’apprendra plus rien de cette' +
    ' personne. Un second administrateur contrôlera le refus, qui peut être levé. Faites ensuite une sauvegarde.',
  'decide.review.help': 'Vous attestez avoir lu la décision écrite. L’auteur du refus ne peut pas le contrôler.',
  'decide.accept.help':
    'Nos postes donneront suite. Les avis en attente partiront, sauf s’ils demandent votre accord ou si vous avez choisi de ne pas les ' +
    'transmettre.',
  'decide.send.help': 'Le partenaire saura où et quand la personne a été contrôlée. C’est sans retour.',
  'decide.withhold.help': 'L’avis reste ici. Vous pourrez le transmettre plus tard.',
  'terms.title': 'Suite donnée à leurs fiches',
  'terms.of': 'Conditions pour : {name}',
  'terms.ask': 'Mesures qui attendent notre décision',
  'terms.bureau': 'Téléphone de notre bureau',
  'terms.bureau.hint': 'Avec un numéro, les postes appellent ce bureau, et chaque avis au partenaire attend votre accord.',
  'terms.paused': 'Liste en pause',
  'terms.effect':
    'Une fiche en attente ou en pause ne donne aucune piste. Un voyageur non confirmé repart. Pour une personne retenue, le poste vous ' +
    'appelle.',
  'terms.limits': 'Délais au poste',
  'terms.limits.help':
    'Passé ce délai, le poste et le centre sont avertis. Vigie n’ordonne aucune remise en liberté pour cela. Laissez vide pour ne pas ' +
    'en fixer.',
  'terms.wait': 'Attente, en minutes',
  'terms.hold': 'Personne retenue, en minutes',
  'terms.minutes': 'Donnez chaque délai en minutes, en chiffres seulement.',
}
