export default {
  'safety.backup': 'Última cópia de segurança verificada deste nó: {at}.',
  'safety.backup_old': 'A última cópia de segurança verificada deste nó é demasiado antiga: {at}.',
  'safety.backup_none': 'Este nó não tem cópia de segurança verificada. Peça ao operador que agende «vigie backup».',
  'safety.keys': 'Nenhum TPM conhecido sela as chaves deste nó: quem roubar a máquina pode ler a lista.',
  'safety.webhooks': 'Há alertas que não chegaram a outro sistema. Veja os webhooks, em Contas.',
}
