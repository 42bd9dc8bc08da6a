package registry

import bolt "go.etcd.io/bbolt"

// findClearKeys names the buckets that hold records from before their keys were hidden, in a file of the given format.
func findClearKeys(tx *bolt.Tx, format uint16) map[string]bool {
	found := map[string]bool{}
	for _, b := range buckets() {
		if format < b.since || format >= b.hiddenSince {
			continue
		}
		if first, _ := tx.Bucket([]byte(b.name)).Cursor().First(); first != nil {
			found[b.name] = true
		}
	}
	return found
}

// hidesKeys reports whether the keys of a bucket are hidden in this file.
func (g *generation) hidesKeys(b bucket) bool { return b.hidden && !g.clearKeys[b.name] }

// hideClearKeys stores the records of the buckets in clearKeys again, under hidden keys. If it fails, g must not be used.
func (g *generation) hideClearKeys(tx *bolt.Tx) error {
	for _, b := range buckets() {
		if !g.clearKeys[b.name] {
			continue
		}
		if err := g.hideKeysOf(tx, b); err != nil {
			return err
		}
	}
	return nil
}

func (g *generation) hideKeysOf(tx *bolt.Tx, b bucket) error {
	// The records stay the same, so the state that this transaction adds up is not stored.
	t := &Tx{View: View{tx: tx, g: g}}
	var records []Record
	for r, err := range t.scan(b, nil) {
		if err != nil {
			return err
		}
		records = append(records, r)
	}
	if err := tx.DeleteBucket([]byte(b.name)); err != nil {
		return err
	}
	delete(g.clearKeys, b.name)
	for _, r := range records {
		if err := t.put(b, r.Key, r.Value); err != nil {
			return err
		}
	}
	return nil
}
