export default {
  'find.label': 'Nome, senha, processo ou posto',
  'find.stop': 'Viajante № {ticket}',
  'find.post': 'Posto {name}',
  'find.entries': 'Procurar «{words}» nas fichas',
  'find.document': 'Documento sinalizado {number}, {issuer}',
  'find.log.entry': 'Procurar a pessoa ou o processo «{words}» no registo',
  'find.log.post': 'Procurar o posto «{words}» no registo',
  'find.no_own_ticket': 'Nenhum controlo recente sobre as fichas do seu serviço tem esta senha.',
  'find.no_ticket': 'Nenhum viajante teve esta senha nos últimos 30 dias.',
  'find.none': 'Nada aqui tem este nome.',
  'menu.help': 'Ajuda sobre esta página',
}
