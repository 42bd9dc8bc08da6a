package cluster

import (
	"vigie/cluster/store/seal"
	"vigie/node/audit"
	"vigie/node/audit/evidence"
)

// FormerLog is the audit log of a node that was removed, or lost before a restore.
type FormerLog = evidence.FormerLog

// FormerLogs lists the audit logs of former members; see [evidence.Service.FormerLogs].
func (n *Node) FormerLogs() ([]FormerLog, error) { return n.evidence.FormerLogs() }

// OpenEarlierLogs opens, for reading, the audit logs that restores have left in a data folder, the newest first.
func OpenEarlierLogs(dataDir, nodeKeyFile string) []audit.Earlier {
	return audit.OpenEarlier(PathsOf(dataDir).AuditBefore, func() (audit.Sealer, error) {
		return seal.Load(seal.AuditBeforeFile(nodeKeyFile))
	})
}
