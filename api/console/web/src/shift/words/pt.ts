import type { Words } from './fr'

const pt: Words = {
  'shift.period': 'últimas 12 horas',
  'shift.searches': 'Pesquisas neste posto',
  'shift.alerts': 'Com uma pista',
  'shift.confirmed': 'Confirmados',
  'shift.skipped': 'Pistas e perguntas deixadas',
  'shift.list.waiting': 'Na segunda linha',
  'shift.list.decided': 'Decididas',
  'shift.none': 'Não deu nenhum veredicto.',
  'shift.compare': 'Compare com o viajante que espera na segunda linha.',
  'shift.back': 'Voltar ao balcão',
  'shift.list.colleagues': 'Concluídas pelos colegas ({n})',
  'shift.list.new': 'Novo',
  'shift.measure': 'Registar o seguimento',
  'shift.since': 'Há {age}',
  'stranded.title': 'Pista de {name}, {time}',
  'stranded.waits': 'Este aparelho não a conseguiu enviar à segunda linha. O viajante pode estar ainda à espera.',
  'stranded.send': 'Enviar agora',
  'stranded.sent': 'Enviada, sem a foto nem os dados do viajante: diga ao supervisor de quem se trata.',
  'stranded.known': 'A segunda linha já a tinha recebido.',
  'stranded.refused': 'Já não pode ser enviada. Avise o supervisor e pesquise de novo o viajante.',
  'shift.none.more': 'Os viajantes que enviar à segunda linha aparecem aqui, com a decisão.',
}

export default pt
