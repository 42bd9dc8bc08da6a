import type { Words } from './fr'

const pt: Words = {
  'shift.period': 'últimas 12 horas',
  'shift.searches': 'Pesquisas neste posto',
  'shift.alerts': 'Com um alerta',
  'shift.waiting': 'Em espera',
  'shift.confirmed': 'Confirmadas',
  'shift.list.waiting': 'Na segunda linha',
  'shift.list.decided': 'Decididas',
  'shift.none': 'Não deu nenhum veredicto.',
  'shift.compare': 'Compare com o viajante que espera na segunda linha.',
  'shift.back': 'Voltar ao balcão',
  'shift.new': 'Novo',
}

export default pt
