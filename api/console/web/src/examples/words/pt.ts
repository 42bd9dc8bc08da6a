export default {
  'examples.none': 'Nada a assinalar',
  'examples.face': 'Só o rosto',
  'examples.name': 'Nome mal escrito',
  'examples.passport': 'Passaporte na lista',
  'examples.partner': 'Ficha do Mali',
  'examples.stolen': 'Documento roubado',
  'examples.question': 'Pergunta a fazer',
  'examples.unsettled': 'Sem resposta',
  'examples.paperless': 'Sem papéis',
  'examples.help': 'As identidades são fictícias. «Só o rosto» pesquisa a própria foto da lista.',
  'examples.failed': 'A foto deste exemplo não está disponível. Escolha uma foto abaixo.',
  'example.go': 'Experimentar um exemplo',
}
