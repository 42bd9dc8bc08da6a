package backup_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"filippo.io/age"

	"vigie/cluster"
	"vigie/cluster/store/seal"
	"vigie/node"
	"vigie/node/audit"
	"vigie/node/upkeep/backup"
	"vigie/node/upkeep/offline"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// serve runs the node in dir, with a backup server, until the test ends.
func serve(t *testing.T, dir string) (*node.Node, *backup.Server) {
	t.Helper()
	key, err := seal.Load(filepath.Join(dir, "keys", "node.key"))
	must(t, err)
	n, err := node.Open(t.Context(), cluster.Config{DataDir: dir, ClusterListen: "127.0.0.1:0", NodeKey: key}, node.Options{}, nil)
	must(t, err)
	s := backup.StartServer(t.Context(), backup.ServerConfig{
		Node: n.Cluster, Audit: n.Audit, Trails: n.Trails, Travellers: n.Referrals.Export,
		NodeKey: key, Dir: dir, Logger: slog.New(slog.DiscardHandler),
	})
	t.Cleanup(func() { must(t, errors.Join(s.Close(), n.Cluster.Shutdown(context.Background()))) })
	return n, s
}

func dial(t *testing.T, dir string) *backup.Client {
	t.Helper()
	c, err := backup.Dial(t.Context(), dir)
	must(t, err)
	t.Cleanup(c.Close)
	return c
}

// Beside writes, audit events and a rotation of the node key, each backup holds the state that the node had at its index.
func TestBackupOfARunningNode(t *testing.T) {
	dir, key := makeNode(t), newKey(t)
	n, s := serve(t, dir)
	must(t, n.Cluster.Linearizable(t.Context()))
	var hashes sync.Map
	note := func() { index, _, hash := n.Cluster.Registry().Position(); hashes.Store(index, hash) }
	note()
	ctx, stop := context.WithCancel(t.Context())
	var writer sync.WaitGroup
	writer.Go(func() {
		for i := 100; ctx.Err() == nil; i++ {
			res, err := n.Cluster.Propose(t.Context(), command.New("t", command.EntryPut{Op: command.OpCreate, Entry: watchlist.Entry{
				ID:     watchlist.NewEntryID("SEN", fmt.Sprintf("0192f0c1-0000-7000-8000-%012x", i)),
				Origin: origin, Category: watchlist.CategorySmuggler, Action: watchlist.ActionArrest, Status: watchlist.StatusActive,
				Names:      []watchlist.Name{{Kind: watchlist.NamePrimary, Full: "PLANTEDNAME"}},
				LegalBasis: "law", Offence: "offence", CaseReference: "case", Issued: 1, ReviewBy: 2, ExpiresAt: 4e12, Specimen: true,
			}}))
			note()
			_, errAudit := n.Audit.Append(t.Context(), watchlist.AuditEvent{Kind: watchlist.AuditWrite})
			if err != nil || errAudit != nil || res.Code != command.OK {
				t.Errorf("%+v %v %v", res, err, errAudit)
				return
			}
		}
	})
	defer func() { stop(); writer.Wait() }()
	var made []backup.Manifest
	for i := range 4 {
		if i == 2 {
			must(t, n.Rotation.RotateNodeKey())
		}
		var b bytes.Buffer
		c := dial(t, dir)
		must(t, c.Write(&b, nil, key.Recipient()))
		a, err := backup.Open(&b, key)
		must(t, err)
		if events, err := backup.Verify(a, ""); err != nil || events <= 20 || a.Manifest().Blobs != 1 {
			t.Fatalf("%d events, %v", events, err)
		}
		made = append(made, a.Manifest())
		if i == 0 && !s.Last().Taken.IsZero() {
			t.Error("a backup counts before it is confirmed")
		}
		must(t, c.Confirm(backup.Verified{Taken: a.Manifest().Taken, Index: a.Manifest().Index}))
	}
	stop()
	writer.Wait()
	compared := 0
	for _, m := range made {
		// The node writes entries of its own, whose hashes the writer may not have seen.
		if want, seen := hashes.Load(m.Index); seen {
			if compared++; want != m.StateHash {
				t.Errorf("index %d: hash %s, the node had %s", m.Index, m.StateHash, want)
			}
		}
	}
	stored, err := backup.ReadLast(dir)
	if compared == 0 || err != nil || stored.Index != made[3].Index || !s.Last().Taken.Equal(made[3].Taken) {
		t.Errorf("%d hashes compared; the last backup is %+v and %+v, %v", compared, stored, s.Last(), err)
	}
}

func TestRunningNodeWithoutAPhoto(t *testing.T) {
	dir, key := makeNode(t), newKey(t)
	must(t, os.RemoveAll(filepath.Join(dir, "blobs")))
	serve(t, dir)
	if err := dial(t, dir).Write(io.Discard, nil, key.Recipient()); !errors.Is(err, watchlist.ErrNotFound) {
		t.Errorf("without the photo: %v", err)
	}
	var b bytes.Buffer
	var lacked []string
	must(t, dial(t, dir).Write(&b, func(record string, _ watchlist.BlobID) { lacked = append(lacked, record) }, key.Recipient()))
	if _, err := verify(b.Bytes(), key); err != nil || len(lacked) != 1 {
		t.Errorf("lacked by %v, %v", lacked, err)
	}
}

func TestNoBackupWithoutTheSecret(t *testing.T) {
	dir := makeNode(t)
	serve(t, dir)
	file := filepath.Join(dir, "identity", "backup-socket.json")
	if st, err := os.Stat(file); err != nil || st.Mode().Perm() != 0o600 {
		t.Fatal(st, err)
	}
	before, secret, _ := strings.Cut(string(read(t, file)), `"secret":"`)
	must(t, os.WriteFile(file, []byte(before+`"secret":"!`+secret[1:]), 0o600))
	var b bytes.Buffer
	if err := dial(t, dir).Write(&b, nil, newKey(t).Recipient()); err == nil || b.Len() > 1000 {
		t.Errorf("%d bytes, %v", b.Len(), err)
	}
}

// restoreFrom backs the stopped node in dir up, and restores that into a new folder.
func restoreFrom(t *testing.T, dir string, key *age.X25519Identity) string {
	t.Helper()
	var b bytes.Buffer
	m, err := backup.Write(t.Context(), backup.Options{Dir: dir, Now: time.Now()}, &b, key.Recipient())
	must(t, err)
	_, err = verify(b.Bytes(), key)
	must(t, err)
	a, err := backup.Open(&b, key)
	must(t, err)
	to := filepath.Join(t.TempDir(), "new")
	_, err = offline.Restore(t.Context(), offline.RestoreConfig{
		Init: offline.InitConfig{DataDir: to, Origin: origin, Name: "phoenix"}, From: m.Cluster, Reason: "test", Taken: m.Taken,
	}, a)
	must(t, err)
	return to
}

// After three restores, the first cluster's audit log is still there, and one key opens all.
func TestEarlierAuditLogsSurviveRestores(t *testing.T) {
	dir, key := makeNode(t), newKey(t)
	for range 3 {
		dir = restoreFrom(t, dir, key)
	}
	keyFile := filepath.Join(dir, "keys", "audit-before.key")
	opener, err := seal.Load(keyFile)
	must(t, err)
	log := dir
	for _, want := range []uint64{1, 1, 20} {
		log = filepath.Join(log, "audit-before")
		if rep, err := audit.Verify(log, opener); err != nil || rep.Events != want {
			t.Errorf("%s: %d events, want %d; %v", log, rep.Events, want, err)
		}
	}
	must(t, os.Remove(keyFile))
	if _, err := backup.Write(t.Context(), backup.Options{Dir: dir}, io.Discard, key.Recipient()); !errors.Is(err, backup.ErrEarlierKey) {
		t.Errorf("without the earlier key: %v", err)
	}
}
