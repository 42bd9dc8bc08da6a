export default {
  'leaving.executed': 'Executado: o processo continua se a identidade estiver confirmada.',
  'leaving.lifted': 'Levantado: quem estiver retido é libertado.',
  'leaving.mistaken': 'Erro: quem estiver retido é libertado.',
  'leaving.expired': 'Expirado: o posto que retém alguém liga-lhe.',
  'leaving.unstated': 'Fim não indicado: o posto que retém alguém liga-lhe.',
  'leaving.merged': 'ficha fundida: retire-a se nenhuma outra linha ou lista a pedir',
  'leaving.held': 'Há uma pessoa retida: {place}, {day}',
  'leaving.waiting': 'Há uma pessoa à espera de decisão: {place}, {day}',
  'leaving.unknown': 'Não foi possível saber quem está retido: pergunte aos postos.',
  'leaving.takenOff': 'Foi retirada uma ficha desta pessoa, ou de alguém semelhante. Verifique antes de a inscrever.',
}
