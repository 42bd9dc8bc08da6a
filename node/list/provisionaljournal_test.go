package list

import (
	"bytes"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"vigie/cluster/store/seal"
	"vigie/internal/durable"
	"vigie/watchlist"
)

func entry(n int, ends int64) watchlist.ProvisionalEntry {
	id := watchlist.NewEntryID("SEN", fmt.Sprintf("01920000-0000-7000-8000-%012d", n))
	return watchlist.ProvisionalEntry{
		Entry: &watchlist.Entry{ID: id, Status: watchlist.StatusActive, ExpiresAt: 1000, Names: []watchlist.Name{{Full: "Planted NAME"}}},
		By:    "someone", WrittenAt: int64(n), EndsAt: ends,
	}
}

func open(t *testing.T, dir string, key *seal.Key, log *bytes.Buffer) *Provisional {
	t.Helper()
	j, err := OpenProvisional(dir, key, slog.New(slog.NewTextHandler(log, nil)))
	if err != nil {
		t.Fatal(err)
	}
	return j
}

func names(list []*watchlist.Entry) string {
	var out []string
	for _, e := range list {
		out = append(out, string(e.ID[len(e.ID)-1]))
	}
	return strings.Join(out, " ")
}

func TestJournal(t *testing.T) {
	key, err := seal.NewKey()
	if err != nil {
		t.Fatal(err)
	}
	dir, log := filepath.Join(t.TempDir(), "provisional"), &bytes.Buffer{}
	j := open(t, dir, key, log)
	for _, p := range []watchlist.ProvisionalEntry{entry(2, 50), entry(1, 90), entry(3, 90)} {
		if err := j.Add(p); err != nil {
			t.Fatal(err)
		}
	}
	// As after a try that the disk did not let end.
	if err := errors.Join(os.Remove(j.path(entry(3, 0).Entry.ID)), j.Remove(entry(3, 0).Entry.ID)); err != nil {
		t.Fatal(err)
	}
	if err := j.Remove(entry(3, 0).Entry.ID); !errors.Is(err, watchlist.ErrNotFound) {
		t.Errorf("removed twice: %v", err)
	}
	for range 2 {
		if got := names(j.Matchable(49)) + "|" + names(j.Matchable(50)) + "|" + names(j.Matchable(90)); got != "1 2|1|" {
			t.Errorf("matchable: %q", got)
		}
		if len(j.All()) != 2 {
			t.Errorf("%d are kept, want 2: one that is over waits for a person", len(j.All()))
		}
		j = open(t, dir, key, log)
	}
	// A crash leaves a beginning; damage and another node's file are not served.
	files, err := filepath.Glob(filepath.Join(dir, "*"+ext))
	if err != nil || len(files) != 2 {
		t.Fatal(files, err)
	}
	b, err := os.ReadFile(files[0])
	if err != nil {
		t.Fatal(err)
	}
	if bytes.Contains(b, []byte("Planted")) {
		t.Error("a name is readable on the disk")
	}
	for name, content := range map[string][]byte{"new-17": b[:20], "SEN-other" + ext: b, filepath.Base(files[1]): b[:len(b)-1]} {
		if err := os.WriteFile(filepath.Join(dir, name), content, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	if err := os.Remove(files[1] + durable.MirrorSuffix); err != nil {
		t.Fatal(err)
	}
	if log.Len() > 0 {
		t.Errorf("logged without a reason: %s", log)
	}
	if got := names(open(t, dir, key, log).Matchable(10)); got != "1" || strings.Count(log.String(), "level=ERROR") != 2 {
		t.Errorf("with damaged files: %q\n%s", got, log)
	}
}

func TestFull(t *testing.T) {
	key, err := seal.NewKey()
	if err != nil {
		t.Fatal(err)
	}
	j := open(t, t.TempDir(), key, &bytes.Buffer{})
	list := make([]watchlist.ProvisionalEntry, watchlist.MaxProvisional)
	for i := range list {
		list[i] = entry(i, 90)
	}
	j.publish(list)
	if err := j.Add(entry(999, 90)); !errors.Is(err, watchlist.ErrProvisionalFull) {
		t.Errorf("one more: %v", err)
	}
	if err := j.Add(entry(5, 91)); err != nil {
		t.Errorf("one of them again: %v", err)
	}
}
