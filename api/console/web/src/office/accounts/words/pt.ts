export default {
  'account.seen': 'Última sessão: {day}',
  'account.unseen': 'Nenhuma sessão registada',
  'key.maker': 'Criada por {name}',
  'key.maker_gone': 'O autor já não tem acesso',
  'key.outlives': 'Dura mais do que a chave que a criou',
  'keys.left': 'Estas chaves continuam válidas, mas o autor já não tem acesso: {labels}. Substitua-as ou revogue-as.',
  'offices.new': 'Este nome é novo. Verifique se já não está na lista, escrito de outra forma.',
  'offices.host': 'É {name}, que gere o Vigie. Deixe vazio para dar os seus direitos.',
  'staff.renewal': 'Esta alteração dá uma nova palavra-passe provisória, porque {post} guarda a atual.',
  'staff.at': 'entra em {post}',
  'staff.from_home': 'gerida no centro',
  'offices.flagged': 'Serviço a verificar',
}
