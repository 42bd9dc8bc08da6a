export default {
  'find.label': 'Nome, senha, processo ou posto',
  'find.stop': 'Viajante № {ticket}',
  'find.post': 'Posto {name}',
  'find.entries': 'Procurar «{words}» nas fichas',
  'find.no_ticket': 'Nenhum viajante teve esta senha nos últimos 30 dias.',
  'find.none': 'Nada aqui tem este nome.',
  'menu.help': 'Ajuda sobre esta página',
}
