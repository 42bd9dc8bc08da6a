import type { Words } from './fr'

const pt: Words = {
  'clash.title': 'Alguém alterou os mesmos campos',
  'clash.help': 'Nada foi guardado. Escolha o valor a manter em cada campo.',
  'clash.mine': 'Manter o meu',
  'clash.theirs': 'Aceitar o outro',
  'tocall.any': 'Estes postos ou parceiros não confirmaram uma retirada ou correção, e podem reter alguém por engano. Ligue-lhes.',
  'tocall.entry': 'Estes postos ou parceiros podem ainda ter esta ficha. Ligue-lhes.',
  'tocall.ahead': 'Estes postos estão isolados e não o saberão. Ligue-lhes.',
  'tocall.unknown': 'Não se sabe se todos os postos estão atualizados.',
  'tocall.no_phone': 'sem número de telefone',
  'tocall.contact': 'último contacto em {at}',
  'unsaved.drop': 'O que escreveu não está guardado. Descartar?',
}

export default pt
