export default {
  'safety.backup': 'Last verified backup of this node: {at}.',
  'safety.backup_old': 'The last verified backup of this node is too old: {at}.',
  'safety.backup_none': 'This node has no verified backup. Ask its operator to schedule “vigie backup”.',
  'safety.keys': 'No TPM is known to seal this node’s keys: whoever steals the machine may read the list.',
  'safety.webhooks': 'Alerts have not reached another system. See the webhooks, under Accounts.',
}
