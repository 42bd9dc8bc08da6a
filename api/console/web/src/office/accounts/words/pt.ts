export default {
  'offices.new': 'Este nome é novo. Verifique se já não está na lista, escrito de outra forma.',
  'offices.host': 'É {name}, que gere o Vigie. Deixe vazio para dar os seus direitos.',
  'offices.flagged': 'Serviço a verificar',
}
