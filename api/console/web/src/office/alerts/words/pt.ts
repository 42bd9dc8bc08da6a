export default {
  'alerts.title': 'Quando as fichas dão pista',
  'alerts.column': 'Dá pista',
  'alerts.always': 'Pelos documentos',
  'alerts.after_question': 'Após uma pergunta',
  'alerts.with_document': 'Só com um documento da ficha',
  'alerts.never': 'Nunca',
  'alerts.inactive': 'Nenhuma: inativa',
  'alerts.always.help': 'Dá pista com os documentos, mesmo um passaporte novo.',
  'alerts.after_question.help': 'Esta ficha dá pista após uma pergunta: o Vigie pede ao agente uma foto, os pais ou o local de nascimento.',
  'alerts.with_document.help': 'Esta ficha só dá pista com um documento que nela conste: a pessoa passa com um passaporte novo.',
  'alerts.never.help': 'Esta ficha nunca dá pista por documentos: a pessoa passa com quaisquer que mostre.',
  'alerts.add': 'Acrescente, se puder:',
  'alerts.anyway': 'Pista só pelo nome, por decisão',
  'alerts.over_budget':
    'Limite de falsas pistas excedido: 1 inocente em {n} tem o nome e a data de nascimento de uma ficha. Reduza a lista.',
  'alerts.displaced': 'Daria pista mais facilmente sem as fichas dos parceiros e as listas públicas.',
  'alerts.word': 'Passaria se mentisse.',
  'alerts.word.help':
    'Mentindo sobre os pais ou o local de nascimento, a pessoa passaria. Uma foto ou uma data de nascimento completa ajudaria.',
  'alerts.remedy': 'Acrescente uma data de nascimento, uma foto ou os nomes dos pais.',
  'alerts.filter.indistinct': 'A completar: falham um passaporte novo',
  'alerts.filter.displaced': 'A completar: preteridas por outras listas',
  'alerts.lists': 'Fichas ativas',
  'alerts.own': 'Fichas do país',
  'alerts.public_lists': 'Listas públicas',
  'alerts.partners': 'Fichas dos parceiros',
  'alerts.counted': 'Contagem: {at}.',
  'alerts.count.indistinct':
    '{n, plural, one {# ficha do país deixa} other {# fichas do país deixam}} passar a pessoa com um passaporte novo.',
  'alerts.count.displaced':
    '{n, plural, one {# ficha do país é preterida} other {# fichas do país são preteridas}} pelas fichas dos parceiros e pelas listas públicas.',
  'alerts.none.displaced': 'Nenhuma ficha do país é preterida pelas fichas dos parceiros ou pelas listas públicas.',
  'alerts.partners.later':
    'As fichas de um novo parceiro chegam mais tarde e partilham com as suas o orçamento de falsas pistas: volte a ver aqui.',
  'alerts.show.indistinct': 'Ver as fichas a completar',
  'alerts.show.displaced': 'Ver as fichas preteridas',
  'alerts.change': 'Quando as fichas dão pista, antes e depois',
  'alerts.change.displaced': 'Fichas do país preteridas: {before} antes, {after} depois.',
  'alerts.change.worse':
    'Pelo menos {n, plural, one {# ficha já inscrita dá pista} other {# fichas já inscritas dão pista}} menos facilmente, ' +
    'porque a lista é mais longa.',
  'alerts.counting': 'A contar quando as fichas dão pista…',
  'alerts.uncounted': 'O nó não contou quando as fichas dão pista, antes e depois. Veja a lista de fichas.',
  'alerts.namesake': 'Como homónimo',
  'alerts.namesake.help': 'Com um passaporte novo, a pessoa só vai à segunda linha como homónimo. Numa lista mais longa, passará.',
}
