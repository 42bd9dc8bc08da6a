package registry

import "vigie/watchlist/command"

// maxFormerLogs keeps the list within what the decoder reads. The oldest logs are forgotten first.
const maxFormerLogs = 1000

// AddFormerLogs adds to the list that FormerLogs returns.
func (t *Tx) AddFormerLogs(logs ...command.FormerLog) error {
	all, err := FormerLogs.Get(t)
	if err != nil || len(logs) == 0 {
		return err
	}
	all = append(all, logs...)
	return FormerLogs.Put(t, all[max(0, len(all)-maxFormerLogs):])
}
