export default {
  'offices.new': 'Ce nom est nouveau. Vérifiez qu’il n’est pas déjà dans la liste, écrit autrement.',
  'offices.host': 'C’est {name}, qui gère Vigie. Laissez vide pour donner ses droits.',
  'offices.flagged': 'Service à vérifier',
}
