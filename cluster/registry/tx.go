package registry

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"

	"vigie/watchlist"
	"vigie/watchlist/command"

	bolt "go.etcd.io/bbolt"
	bolterrors "go.etcd.io/bbolt/errors"
)

// fill is how full the pages of a bucket are made. Where keys rise with time, as ids do,
// pages are filled from left to right and never again; keys by chance fall between others.
func (b bucket) fill() float64 {
	if b.hidden && b.name != bucketUndo.name && b.name != bucketReportUndo.name {
		return bolt.DefaultFillPercent
	}
	return 1
}

// Tx is one change of the registry. It reads its own writes. It is valid within
// the function given to Update, on its goroutine.
type Tx struct {
	View
	// index is the raft index that entries are written at.
	index   uint64
	touched touched
	// accounts counts what was written to buckets that are remembered, see Accounts.
	accounts int
	// changesNotes tells that a bucket was written whose records edge posts copy.
	changesNotes bool
	// putsEntries tells that an entry or a reported document was written.
	putsEntries bool
	indexed     indexChange
	// checksum is nil in a file that has none.
	checksum *checksum
}

// Update runs fn and makes its changes, the raft position and the state hash
// durable together, or, when fn or the disk fails, nothing. It fails with
// ErrApplied when index is not past the applied one. When it returns, reads see
// the change.
func (s *Store) Update(index, term uint64, fn func(*Tx) error) (err error) {
	s.writer.Lock()
	defer s.writer.Unlock()
	g := s.current.Load()
	if g == nil {
		return ErrClosed
	}
	btx, err := g.db.Begin(true)
	if err != nil {
		return fmt.Errorf("registry: begin: %w", err)
	}
	defer func() {
		// After a commit there is nothing to roll back.
		if rerr := btx.Rollback(); rerr != nil && !errors.Is(rerr, bolterrors.ErrTxClosed) {
			err = errors.Join(err, rerr)
		}
	}()
	st, err := g.getState(btx)
	if err != nil {
		return err
	}
	if index <= st.Index {
		return fmt.Errorf("registry: index %d, applied %d: %w", index, st.Index, ErrApplied)
	}
	tx := &Tx{View: View{tx: btx, g: g, state: st, absent: map[string][]byte{}}, index: index}
	tx.checksum = tx.readChecksum()
	if err := tx.beginTouched(); err != nil {
		return fmt.Errorf("registry bucket touched: %w", err)
	}
	if err := fn(tx); err != nil {
		return err
	}
	tx.state.Index, tx.state.Term = index, term
	if err := errors.Join(g.putState(btx, tx.state), g.putChecksum(btx, tx.checksum, tx.state)); err != nil {
		return fmt.Errorf("registry: position: %w", err)
	}
	if err := tx.endTouched(); err != nil {
		return err
	}
	tx.extendIndex()
	end := s.watch(true)
	err = btx.Commit()
	end(err)
	if err != nil {
		return fmt.Errorf("registry: commit: %w", err)
	}
	tx.pruneIndex()
	if tx.accounts > 0 {
		g.accounts.version.Add(1)
	}
	if tx.changesNotes {
		g.notes.version.Add(1)
	}
	if tx.putsEntries {
		s.entryWrites.Add(1)
	}
	done := tx.state
	g.state.Store(&done)
	return nil
}

// put stores a record and keeps the state hash and the counts.
func (t *Tx) put(b bucket, key, value []byte) error {
	t.noteWrite(b, key)
	if b.account {
		t.accounts++
	}
	t.changesNotes = t.changesNotes || b.note
	t.putsEntries = t.putsEntries || b.name == bucketEntries.name || b.name == bucketReports.name
	fk, err := t.g.fileKey(b, key)
	if err != nil {
		return err
	}
	if len(fk) == 0 || len(fk) > bolt.MaxKeySize {
		return fmt.Errorf("registry bucket %s: %w", b.name, ErrBadKey)
	}
	bb, err := t.openTable(b)
	if err != nil {
		return fmt.Errorf("registry bucket %s: %w", b.name, err)
	}
	if missed, ok := t.absent[b.name]; ok && bytes.Equal(missed, fk) {
		delete(t.absent, b.name)
	} else if err := t.forget(b, bb, fk); err != nil {
		return err
	}
	sealed, err := t.g.sealValue(b, key, fk, value)
	if err != nil {
		return err
	}
	if err := bb.Put(fk, sealed); err != nil {
		return fmt.Errorf("registry bucket %s: %w", b.name, err)
	}
	t.checksum.add(b, fk, sealed)
	if !b.derived {
		t.state.Hash.Add(Record{Bucket: b.name, Key: key, Value: value})
		t.state.Records++
	}
	if b.name == bucketEntries.name {
		t.state.Entries++
	}
	return nil
}

// sealValue gives the value of a record as it stands in the file.
func (g *generation) sealValue(b bucket, key, fileKey, value []byte) ([]byte, error) {
	if b.hidden {
		value = append(prefixed(key), value...)
	}
	sealed, err := g.sealer.Seal(value, associated(b.name, fileKey))
	if err != nil {
		return nil, fmt.Errorf("registry bucket %s: %w", b.name, err)
	}
	return sealed, nil
}

// drop removes a record; there may be none.
func (t *Tx) drop(b bucket, key []byte) error {
	bb := t.table(b)
	if bb == nil {
		return nil // The file has not reached this bucket's format.
	}
	t.noteWrite(b, key)
	if b.account {
		t.accounts++
	}
	t.changesNotes = t.changesNotes || b.note
	fk, err := t.g.fileKey(b, key)
	if err != nil {
		return err
	}
	if err := t.forget(b, bb, fk); err != nil {
		return err
	}
	if err := bb.Delete(fk); err != nil {
		return fmt.Errorf("registry bucket %s: %w", b.name, err)
	}
	return nil
}

// forget takes the stored record out of the state hash, the checksum and the counts.
func (t *Tx) forget(b bucket, bb table, fileKey []byte) error {
	old := bb.Get(fileKey)
	if old == nil {
		return nil
	}
	t.checksum.remove(b, fileKey, old)
	if !b.derived {
		r, err := t.open(b, fileKey, old)
		if err != nil {
			return err
		}
		t.state.Hash.Sub(r)
		t.state.Records--
	}
	if b.name == bucketEntries.name {
		t.state.Entries--
	}
	return nil
}

func (t *Tx) putAs(b bucket, key []byte, v any) error {
	value, err := command.Marshal(v)
	if err != nil {
		return fmt.Errorf("registry bucket %s: %w", b.name, err)
	}
	return t.put(b, key, value)
}

// At says which raft index the entries that follow are written at: that of
// their command, up to the index given to Update, which is the default.
func (t *Tx) At(index uint64) { t.index = index }

// PutEntry stores an entry under its id. The version before stays if a verdict rests on it.
func (t *Tx) PutEntry(e *watchlist.Entry) error {
	if err := t.preserve(e.ID); err != nil {
		return err
	}
	if err := t.putAs(bucketEntries, []byte(e.ID), e); err != nil {
		return err
	}
	return t.touch(e.ID)
}

// Accounts counts what this transaction has written to accounts, sessions and API keys, or
// dropped of them: while it stays the same, so do they.
func (t *Tx) Accounts() int { return t.accounts }

// PutUser stores an account and moves its login. The caller has checked that no
// other account holds the login.
func (t *Tx) PutUser(u watchlist.User) error {
	old, err := Users.Get(t, u.ID)
	switch {
	case err == nil && old.LoginKey() != u.LoginKey():
		if err := t.drop(bucketLogins, []byte(old.LoginKey())); err != nil {
			return err
		}
	case err != nil && !errors.Is(err, watchlist.ErrNotFound):
		return err
	}
	if err := t.put(bucketLogins, []byte(u.LoginKey()), []byte(u.ID)); err != nil {
		return err
	}
	return Users.put(t, u)
}

// DropUser removes an account with its login and its passkeys.
func (t *Tx) DropUser(u watchlist.User) error {
	if err := t.PutPasskeys(u.ID, nil); err != nil {
		return err
	}
	if err := t.drop(bucketLogins, []byte(u.LoginKey())); err != nil {
		return err
	}
	return t.drop(Users.bucket, []byte(u.ID))
}

// DropSessionsWhere removes the sessions for which ends is true.
func (t *Tx) DropSessionsWhere(ends func(*watchlist.Session) bool) error {
	all, err := Sessions.List(t)
	for i := 0; i < len(all) && err == nil; i++ {
		if ends(&all[i]) {
			err = Sessions.Drop(t, all[i].TokenHash)
		}
	}
	return err
}

// PutClock stores the highest stamped time.
func (t *Tx) PutClock(ms int64) error {
	return t.put(bucketCluster, keyClock, binary.BigEndian.AppendUint64(nil, uint64(ms)))
}

// PutIdem stores what an idempotency key remembers and returns its key for the
// expiry queue.
func (t *Tx) PutIdem(actor, key string, r Idem) ([]byte, error) {
	k := idemKey(actor, key)
	return k, t.putAs(bucketIdem, k, r)
}

// DropIdem removes an idempotency record by the key of its queue line.
func (t *Tx) DropIdem(key []byte) error { return t.drop(bucketIdem, key) }

// PutUndo stores what a batch remembers.
func (t *Tx) PutUndo(batch watchlist.BatchID, u Undo) error {
	return t.putAs(bucketUndo, undoKey(batch, u.id()), u)
}

// DropUndo forgets it.
func (t *Tx) DropUndo(batch watchlist.BatchID, u Undo) error {
	return t.drop(bucketUndo, undoKey(batch, u.id()))
}

// PutReport stores a reported document under its id.
func (t *Tx) PutReport(r *watchlist.ReportedDocument) error {
	return t.putAs(bucketReports, []byte(r.ID), r)
}

// PutReportUndo stores what a batch remembers of one report.
func (t *Tx) PutReportUndo(batch watchlist.BatchID, u ReportUndo) error {
	return t.putAs(bucketReportUndo, undoKey(batch, u.Report), u)
}

// DropReportUndo forgets what a batch remembers of one report. There must be
// some.
func (t *Tx) DropReportUndo(batch watchlist.BatchID, id watchlist.ReportID) error {
	return t.drop(bucketReportUndo, undoKey(batch, id))
}

// Enqueue adds a line to the expiry queue.
func (t *Tx) Enqueue(d Due) error { return t.putAs(bucketExpiry, d.key(), d) }

// Dequeue removes a line from the expiry queue.
func (t *Tx) Dequeue(d Due) error { return t.drop(bucketExpiry, d.key()) }

// NextDue gives the first line of the expiry queue whose time is not after now,
// and whether there is one.
func (t *Tx) NextDue(now int64) (Due, bool, error) {
	k, sealed := t.table(bucketExpiry).Cursor().First()
	if k == nil {
		return Due{}, false, nil
	}
	var d Due
	if err := d.setKey(k); err != nil {
		return Due{}, false, err
	}
	if d.At > now {
		return Due{}, false, nil
	}
	at := d
	d, err := openAs[Due](&t.View, bucketExpiry, k, sealed)
	if err != nil {
		return Due{}, false, err
	}
	d.At, d.Index, d.Seq = at.At, at.Index, at.Seq
	return d, true, nil
}
