package api

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"path/filepath"
	"sync"

	"vigie/cluster/registry"
	"vigie/node/account"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/sharing"
)

// plant writes to the node's registry beside the state machine. It makes the states that no request to this node can: what a
// partner, a post, another node or an older release has left.
func (r *rig) plant(write func(*registry.Tx) error) {
	r.Helper()
	raft := r.node.Cluster.Replica.Raft
	for {
		// A barrier takes a raft index that no command has. The registry refuses it if a later command has come first.
		barrier := raft.Barrier(0)
		r.must(barrier.Error())
		err := r.node.Registry.Update(barrier.(interface{ Index() uint64 }).Index(), raft.CurrentTerm(), write)
		if !errors.Is(err, registry.ErrApplied) {
			r.must(err)
			return
		}
	}
}

// plantEntries stores entries as they are, and lets lists and searches by name find them.
func (r *rig) plantEntries(entries ...*watchlist.Entry) {
	r.Helper()
	r.plant(func(tx *registry.Tx) (err error) {
		index := r.node.Names.Applied()
		var changes []watchlist.Change
		for _, e := range entries {
			err = errors.Join(err, tx.PutEntry(e))
			changes = append(changes, watchlist.Change{ID: e.ID, Entry: e.Clone(), Index: index})
		}
		return errors.Join(err, r.node.Listing.Apply(changes, index), r.node.Names.Apply(changes, index))
	})
}

// alter changes a stored entry without a new revision.
func (r *rig) alter(id string, change func(*watchlist.Entry)) {
	r.Helper()
	e := r.entry(id)
	change(e)
	r.plantEntries(e)
}

// plantRecords stores records of the second line. One without an id gets that of its search and entry.
func (r *rig) plantRecords(records ...watchlist.Adjudication) {
	r.Helper()
	r.plant(func(tx *registry.Tx) (err error) {
		last, _, _ := r.node.Registry.Position()
		for i, a := range records {
			a.Index, a.Place = last+1, uint32(i+1)
			a.ID = cmp.Or(a.ID, watchlist.NewAdjudicationID(testOwner, a.Encounter.Query, a.Encounter.Entry))
			err = errors.Join(err, tx.PutAdjudication(a))
		}
		return err
	})
}

// plantEach stores values by a method of registry.Tx.
func plantEach[T any](r *rig, put func(*registry.Tx, T) error, values ...T) {
	r.Helper()
	r.plant(func(tx *registry.Tx) (err error) {
		for _, v := range values {
			err = errors.Join(err, put(tx, v))
		}
		return err
	})
}

// mustRead returns what a read of the node gave.
func mustRead[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func (r *rig) entry(id string) *watchlist.Entry {
	return mustRead(r.node.Registry.Entry(watchlist.EntryID(id))).Clone()
}

func (r *rig) user(id watchlist.UserID) watchlist.User { return mustRead(r.node.Registry.User(id)) }

func (r *rig) key(id watchlist.KeyID) watchlist.APIKey { return mustRead(r.node.Registry.APIKey(id)) }

func (r *rig) storePhoto(photo []byte) watchlist.BlobID {
	return mustRead(r.node.Cluster.Blobs.Put(context.Background(), photo))
}

// listSessions returns the hashes of the tokens of all sessions that the cluster has.
func (r *rig) listSessions() (hashes []string) {
	view := mustRead(r.node.Registry.View())
	defer view.Close()
	for _, u := range mustRead(r.node.Accounts.Users()) {
		hashes = append(hashes, mustRead(view.SessionsOf(u.ID))...)
	}
	return hashes
}

// edit changes an account as another node would, but ends none of its sessions.
func (r *rig) edit(id watchlist.UserID, change func(*watchlist.User)) {
	r.Helper()
	u := r.user(id)
	change(&u)
	u.Revision++
	plantEach(r, (*registry.Tx).PutUser, u)
}

func (r *rig) editKey(id watchlist.KeyID, change func(*watchlist.APIKey)) {
	r.Helper()
	key := r.key(id)
	change(&key)
	plantEach(r, registry.APIKeys.Put, key)
}

// account makes an account whose id is its login, and returns the token of a session.
func (r *rig) account(id string, role watchlist.Role) string {
	r.Helper()
	token, user, now := account.NewSessionToken(), watchlist.UserID(id), r.now().UnixMilli()
	r.plant(func(tx *registry.Tx) error {
		return errors.Join(
			tx.PutUser(watchlist.User{ID: user, Login: id, Role: role, PasswordHash: "x"}),
			registry.Sessions.Put(tx, watchlist.Session{TokenHash: token.Hash(), User: user, CreatedAt: now, ExpiresAt: now + 1e6}))
	})
	return token.String()
}

// of makes a key for another service.
func (r *rig) of(service string, role watchlist.Role) string {
	r.Helper()
	token := account.NewAPIKeyToken(watchlist.KeyID(fmt.Sprintf("%.8x", sha256.Sum256([]byte(service+string(role))))))
	key := watchlist.APIKey{ID: token.ID, SecretHash: token.Hash(), Role: role, Label: service, Authority: service}
	plantEach(r, registry.APIKeys.Put, key)
	return token.String()
}

// limitCustoms lets the service Douanes see only some groups of the entries of a service, or of all others for "".
func (r *rig) limitCustoms(of string, groups sharing.Groups) {
	r.Helper()
	grant := sharing.Grant{To: sharing.Recipient{Kind: sharing.Authority, Authority: "Douanes"}, Of: of, Groups: groups}
	version := mustRead(r.node.Partners.Sharing(0)).Policy.Version
	r.propose(command.SharingPut{Policy: sharing.Policy{Grants: []sharing.Grant{grant}}, IfVersion: version})
}

// logEvents puts n copies of an event into the node's audit log.
func (r *rig) logEvents(n int, e watchlist.AuditEvent) {
	var appending sync.WaitGroup
	for range n {
		appending.Go(func() { mustRead(r.node.Audit.Append(context.Background(), e)) })
	}
	appending.Wait()
}

// openUnreadable returns a registry of which every read fails.
func (r *rig) openUnreadable() *registry.Store {
	store := mustRead(registry.Open(filepath.Join(r.TempDir(), "registry"), r.node.Cluster.Identity.NodeKey))
	r.must(store.Close())
	return store
}
