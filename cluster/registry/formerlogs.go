package registry

import "vigie/watchlist/command"

var keyFormerLogs = []byte("former_logs")

// FormerLogs lists the audit logs of the nodes that were removed or lost, in the order in which they left.
func (s *Store) FormerLogs() ([]command.FormerLog, error) { return read(s, (*View).formerLogs) }

func (v *View) formerLogs() ([]command.FormerLog, error) {
	return getOr[[]command.FormerLog](v, bucketCluster, keyFormerLogs, nil)
}

// maxFormerLogs keeps the list within what the decoder reads. The oldest logs are forgotten first.
const maxFormerLogs = 1000

// AddFormerLogs adds to the list that FormerLogs returns.
func (t *Tx) AddFormerLogs(logs ...command.FormerLog) error {
	all, err := t.formerLogs()
	if err != nil || len(logs) == 0 {
		return err
	}
	all = append(all, logs...)
	return t.putAs(bucketCluster, keyFormerLogs, all[max(0, len(all)-maxFormerLogs):])
}
