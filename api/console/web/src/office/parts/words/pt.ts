import type { Words } from './fr'

const pt: Words = {
  'clash.title': 'Alguém alterou os mesmos campos',
  'clash.help': 'Nada foi guardado. Escolha o valor a manter em cada campo.',
  'clash.mine': 'Manter o meu',
  'clash.theirs': 'Aceitar o outro',
  'unsaved.drop': 'O que escreveu não está guardado. Descartar?',
}

export default pt
