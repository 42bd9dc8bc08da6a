export default {
  'start.title': 'Primeiros passos',
  'start.done': ' (feito)',
  'start.accounts': 'Contas',
  'start.accounts.help': 'Dê a cada agente a sua própria conta. Junte um segundo administrador: algumas decisões exigem dois.',
  'start.accounts.go': 'Abrir as contas',
  'start.list': 'Uma primeira lista',
  'start.list.help':
    'Importe a folha de cálculo do seu serviço tal como está, ou registe uma pessoa. Um rascunho só é encontrado depois de ativado.',
  'start.list.import': 'Partir de uma folha de cálculo',
  'start.list.write': 'Registar uma pessoa',
  'start.search': 'Uma primeira pesquisa',
  'start.search.help': 'Escreva o nome de uma pessoa da lista, mesmo com erros, e a data de nascimento. Verá o que o agente vê.',
  'start.search.go': 'Experimentar uma pesquisa',
  'start.ready': 'O Vigie está pronto para os agentes. A seguir, com o guia de operação: cópias de segurança e mais dois nós.',
  'start.hide': 'Não voltar a mostrar',
}
