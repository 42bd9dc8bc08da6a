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
  'shift.new': 'Novo',
  'shift.unnamed': 'Registo sem nome a mostrar',
}

export default pt
