export default {
  'objects.title': 'Embarcação, veículo, telefone',
  'objects.none': 'Nada a assinalar sobre este objeto. Isso nada diz de quem o utiliza.',
  'objects.more': 'Outras fichas citam este objeto: ligue à segunda linha.',
  'objects.unreadable': 'Nada foi procurado. Escreva um só nome ou número, completo.',
  'objects.person': 'Pessoa ligada',
  'objects.owner': 'Serviço emissor',
  'objects.found': 'Objeto assinalado',
  'objects.user': 'Controlar quem o utiliza',
  'objects.spelling': 'A grafia pode variar, e duas embarcações ter o mesmo nome: compare também a matrícula.',
  'objects.boat.hint': 'Indique o nome inteiro, com o seu número. Tente também a matrícula.',
}
