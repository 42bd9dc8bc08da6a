package registry

import (
	"cmp"
	"context"
	"encoding/binary"
	"errors"
	"iter"
	"slices"

	"vigie/watchlist"
)

// read runs fn over the view of a reader.
func read[T any](r Reader, fn func(*View) (T, error)) (out T, err error) {
	v, err := r.enter()
	if err != nil {
		return out, err
	}
	defer func() {
		if left := r.leave(v); left != nil {
			err = errors.Join(err, left)
		}
	}()
	return fn(v)
}

// iterate runs an iterator over a view that is closed afterwards.
func iterate[T any](s *Store, over func(*View) iter.Seq2[*T, error]) iter.Seq2[*T, error] {
	return func(yield func(*T, error) bool) {
		v, err := s.begin()
		if err != nil {
			yield(nil, err)
			return
		}
		// Closing a view that only read can't lose anything.
		defer func() { _ = v.Close() }()
		over(v)(yield)
	}
}

// scanAfter iterates over the records of one moment whose ids come after the given one.
func scanAfter[T any, ID ~string](s *Store, b bucket, after ID) iter.Seq2[*T, error] {
	return iterate(s, func(v *View) iter.Seq2[*T, error] { return scanAs[*T](v, b, nil, keyAfter(after)) })
}

// Position gives the last applied raft index, its term, and the state hash in
// hexadecimal; zeros and "" once closed.
func (s *Store) Position() (index, term uint64, stateHash string) {
	g := s.current.Load()
	if g == nil {
		return 0, 0, ""
	}
	st := g.state.Load()
	return st.Index, st.Term, st.Hash.String()
}

// Count gives the number of entries of any status, 0 once closed.
func (s *Store) Count() int {
	g := s.current.Load()
	if g == nil {
		return 0
	}
	return int(g.state.Load().Entries)
}

// Count gives the number of entries of any status.
func (v *View) Count() int { return int(v.state.Entries) }

// Entry gives one entry, or watchlist.ErrNotFound.
func (s *Store) Entry(id watchlist.EntryID) (*watchlist.Entry, error) {
	return read(s, func(v *View) (*watchlist.Entry, error) { return v.Entry(id) })
}

// FindEntry returns an entry, or nil if there is none.
func (s *Store) FindEntry(id watchlist.EntryID) (*watchlist.Entry, error) {
	e, err := s.Entry(id)
	if errors.Is(err, watchlist.ErrNotFound) {
		return nil, nil
	}
	return e, err
}

// walkPage is how many entries EachEntry holds in memory at once.
const walkPage = 256

// EachEntry yields the entries that keep accepts. It reads them page by page, so a slow reader holds no transaction open.
func (s *Store) EachEntry(ctx context.Context, keep func(*watchlist.Entry) bool) iter.Seq2[*watchlist.Entry, error] {
	return func(yield func(*watchlist.Entry, error) bool) {
		for after, more := watchlist.EntryID(""), true; more; more = after != "" {
			page, next, err := s.Entries(after, walkPage, keep)
			if err == nil {
				err = ctx.Err()
			}
			if err != nil {
				yield(nil, err)
				return
			}
			for _, e := range page {
				if !yield(e, nil) {
					return
				}
			}
			after = next
		}
	}
}

// Entries gives up to limit entries whose ids come after the given one, in the
// order of ids, leaving out those that keep refuses (nil keeps all). The second
// result is the place to go on from, "" at the end.
func (s *Store) Entries(after watchlist.EntryID, limit int, keep func(*watchlist.Entry) bool) (list []*watchlist.Entry, next watchlist.EntryID, err error) {
	return s.readPage(after, limit, keep, (*entryDecoder).readUsualField)
}

func (s *Store) readPage(
	after watchlist.EntryID, limit int, keep func(*watchlist.Entry) bool, readField fieldReader,
) (list []*watchlist.Entry, next watchlist.EntryID, _ error) {
	v, err := s.begin()
	if err != nil {
		return nil, "", err
	}
	defer func() { _ = v.Close() }() // It only read.
	for r, err := range v.scan(bucketEntries, keyAfter(after)) {
		var e *watchlist.Entry
		if err == nil {
			e, err = decodeEntry(r, readField)
		}
		switch {
		case len(list) >= limit:
			return list, after, nil
		case err != nil:
			return nil, "", err
		case keep == nil || keep(e):
			list, after = append(list, e), e.ID
		}
	}
	return list, "", nil
}

// Each iterates over all entries of one moment, in the order of ids. It stops
// after an error.
func (s *Store) Each() iter.Seq2[*watchlist.Entry, error] { return iterate(s, (*View).Each) }

// Each iterates over the entries of the view, in the order of ids. It stops
// after an error.
func (v *View) Each() iter.Seq2[*watchlist.Entry, error] {
	return scanAs[*watchlist.Entry](v, bucketEntries, nil, nil)
}

// Entry gives one entry, or watchlist.ErrNotFound.
func (v *View) Entry(id watchlist.EntryID) (*watchlist.Entry, error) {
	return getAs[*watchlist.Entry](v, bucketEntries, []byte(id))
}

// User gives one account, or watchlist.ErrNotFound.
func (s *Store) User(id watchlist.UserID) (watchlist.User, error) {
	return remembered(s, Users.bucket, string(id), func(v *View) (watchlist.User, error) { return Users.Get(v, id) })
}

// UserByLogin gives the account with that login (lower case), or
// watchlist.ErrNotFound.
func (s *Store) UserByLogin(login string) (watchlist.User, error) {
	return read(s, func(v *View) (watchlist.User, error) {
		id, err := v.LoginOwner(login)
		if err != nil {
			return watchlist.User{}, err
		}
		return Users.Get(v, id)
	})
}

// LoginOwner gives the account that holds a login, or watchlist.ErrNotFound.
func (v *View) LoginOwner(login string) (watchlist.UserID, error) {
	r, ok, err := v.get(bucketLogins, []byte(login))
	if err != nil {
		return "", err
	}
	if !ok {
		return "", notFound(bucketLogins)
	}
	return watchlist.UserID(r.Value), nil
}

// Users lists the accounts by id.
func (s *Store) Users() ([]watchlist.User, error) {
	users, err := remembered(s, Users.bucket, "", func(v *View) ([]watchlist.User, error) { return Users.List(v) })
	return slices.Clone(users), err
}

// Session gives the session with that token hash, also when it is past its end,
// or watchlist.ErrNotFound.
func (s *Store) Session(tokenHash string) (watchlist.Session, error) {
	return remembered(s, Sessions.bucket, tokenHash, func(v *View) (watchlist.Session, error) { return Sessions.Get(v, tokenHash) })
}

// SessionsOf gives the token hashes of a user's sessions, sorted.
func (v *View) SessionsOf(user watchlist.UserID) ([]string, error) {
	all, err := Sessions.List(v)
	if err != nil {
		return nil, err
	}
	var out []string
	for _, s := range all {
		if s.User == user {
			out = append(out, s.TokenHash)
		}
	}
	return out, nil
}

// APIKey gives one API key, also when it is revoked or past its end, or
// watchlist.ErrNotFound.
func (s *Store) APIKey(id watchlist.KeyID) (watchlist.APIKey, error) {
	return remembered(s, APIKeys.bucket, string(id), func(v *View) (watchlist.APIKey, error) { return APIKeys.Get(v, id) })
}

// Member gives the record of one node, or watchlist.ErrNotFound.
func (s *Store) Member(id watchlist.NodeID) (watchlist.Member, error) {
	return Members.Get(s, id)
}

// Members lists the nodes by id.
func (s *Store) Members() ([]watchlist.Member, error) {
	return Members.List(s)
}

// FaceSearch gives the switch for face search: on, unless somebody has decided.
func (s *Store) FaceSearch() (watchlist.FaceSearch, error) { return FaceSearch.Get(s) }

// Clock gives the highest stamped time of the applied commands, Unix
// milliseconds; 0 before the first. A leader stamps no earlier time.
func (s *Store) Clock() (int64, error) { return read(s, (*View).Clock) }

// Clock gives the highest stamped time of the applied commands.
func (v *View) Clock() (int64, error) {
	r, ok, err := v.get(bucketCluster, keyClock)
	if err != nil || !ok {
		return 0, err
	}
	return decodeClock(r)
}

func decodeClock(r Record) (int64, error) {
	if len(r.Value) != 8 {
		return 0, corrupt(bucketCluster, errors.New("malformed clock"))
	}
	return int64(binary.BigEndian.Uint64(r.Value)), nil
}

// Batches lists the imports that can still be undone, the newest first.
func (s *Store) Batches() ([]watchlist.Batch, error) {
	out, err := Batches.List(s)
	slices.SortFunc(out, func(a, b watchlist.Batch) int {
		return cmp.Or(cmp.Compare(b.CreatedAt, a.CreatedAt), cmp.Compare(a.ID, b.ID))
	})
	return out, err
}

// Undos gives up to limit records of what a batch wrote and was not put back yet: first
// the lists of created entries, then single ones, each in the order of entry ids.
func (v *View) Undos(batch watchlist.BatchID, limit int) ([]Undo, error) {
	return readUndos[Undo](v, bucketUndo, batch, limit)
}

// readUndos gives up to limit of a batch's records in a bucket.
func readUndos[T any](v *View, b bucket, batch watchlist.BatchID, limit int) ([]T, error) {
	var out []T
	prefix := v.g.hide(b.name, []byte(batch))[:undoPrefix]
	for u, err := range scanAs[T](v, b, prefix, prefix) {
		if len(out) >= limit {
			break
		}
		if err != nil {
			return nil, err
		}
		out = append(out, u)
	}
	return out, nil
}

// Undo gives the record that a batch has of one entry alone, or watchlist.ErrNotFound.
func (v *View) Undo(batch watchlist.BatchID, id watchlist.EntryID) (Undo, error) {
	return getAs[Undo](v, bucketUndo, undoKey(batch, id))
}

// UndoOf is Undo also for an entry that the batch has only created, and that has therefore no record of its own.
func (v *View) UndoOf(batch watchlist.BatchID, id watchlist.EntryID) (Undo, error) {
	b, err := Batches.Get(v, batch)
	if err != nil {
		return Undo{}, err
	}
	e, err := v.Entry(id)
	if err != nil {
		return Undo{}, err
	}
	u, err := v.Undo(batch, id)
	// The id of a forgotten batch may have been used again.
	isCreated := e.Creation != nil && e.Creation.Batch == batch && e.CreatedAt >= b.CreatedAt
	if isCreated && errors.Is(err, watchlist.ErrNotFound) {
		return Undo{Entry: id, Revision: 1}, nil
	}
	return u, err
}

// UndoOf is View.UndoOf.
func (s *Store) UndoOf(batch watchlist.BatchID, id watchlist.EntryID) (Undo, error) {
	return read(s, func(v *View) (Undo, error) { return v.UndoOf(batch, id) })
}

// Idem gives what an idempotency key remembers, or watchlist.ErrNotFound.
func (v *View) Idem(actor, key string) (Idem, error) {
	return getAs[Idem](v, bucketIdem, idemKey(actor, key))
}

// IdemAt is Idem for the key of a queue line.
func (v *View) IdemAt(key []byte) (Idem, error) { return getAs[Idem](v, bucketIdem, key) }

// Level is the feature level that commands of the cluster may need, 1 at first.
func (s *Store) Level() (uint16, error) { return Level.Get(s) }

// Webhooks lists the receivers that are told of the second line's records.
func (s *Store) Webhooks() ([]watchlist.Webhook, error) { return Webhooks.List(s) }
