export default {
  'safety.backup': 'Dernière sauvegarde vérifiée de ce nœud : {at}.',
  'safety.backup_old': 'La dernière sauvegarde vérifiée de ce nœud est trop ancienne : {at}.',
  'safety.backup_none': 'Ce nœud n’a aucune sauvegarde vérifiée. Demandez à son exploitant de planifier « vigie backup ».',
  'safety.keys': 'Aucun TPM connu ne scelle les clés de ce nœud : qui vole la machine peut lire la liste.',
  'safety.webhooks': 'Des alertes n’ont pas atteint un autre système. Voir les webhooks, sous Comptes.',
}
