package member

import (
	"errors"
	"log/slog"
	"os"
	"slices"
	"testing"
	"time"

	"vigie/cluster/member/pki"
	"vigie/cluster/member/transport"
	"vigie/cluster/store/datadir"
	"vigie/watchlist"
)

// records is a Registry in memory.
type records struct {
	index uint64
	list  []watchlist.Member
}

func (r *records) Members() ([]watchlist.Member, error) { return r.list, nil }
func (r *records) Position() (uint64, uint64, string)   { return r.index, 1, "" }

func (r *records) Member(id watchlist.NodeID) (watchlist.Member, error) {
	for _, m := range r.list {
		if m.ID == id {
			return m, nil
		}
	}
	return watchlist.Member{}, watchlist.ErrNotFound
}

func makeMembers(ids ...string) (list []watchlist.Member) {
	for _, id := range ids {
		list = append(list, watchlist.Member{ID: watchlist.NodeID(id), Name: "n" + id, ClusterAddr: "old:1", SPKI: "key" + id})
	}
	return list
}

// loadDirectory returns the directory of member "0", whose registry holds members "0" and "1" at index 10.
func loadDirectory(t *testing.T, moved map[string]string) (*Directory, *records) {
	t.Helper()
	reg := &records{index: 10, list: makeMembers("0", "1")}
	d, err := LoadDirectory(datadir.Layout(t.TempDir()), reg, "0", moved)
	must(t, err)
	return d, reg
}

func TestNewerMemberListCounts(t *testing.T) {
	d, reg := loadDirectory(t, nil)
	expect := func(when, other string, behind bool) {
		t.Helper()
		if !slices.Equal(d.Others(), makeMembers(other)) || d.CheckMember(watchlist.NodeID(other)) != nil || d.IsBehind() != behind {
			t.Errorf("%s: others %v, behind %v", when, d.Others(), d.IsBehind())
		}
	}
	d.Adopt(datadir.Roster{Index: 10, Members: makeMembers("0", "2")})
	expect("a list as old as the registry", "1", false)
	d.Adopt(datadir.Roster{Index: 20, Members: makeMembers("0", "2")})
	expect("a newer list", "2", true)
	d.Adopt(datadir.Roster{Index: 15, Members: makeMembers("0", "3")})
	expect("a list that comes late", "2", true)
	reg.index = 21
	expect("the registry has caught up", "1", false)
}

func TestOnlyPinnedKeysAreLetIn(t *testing.T) {
	for _, c := range []struct {
		peer    pki.Identity
		refused bool
	}{
		{pki.Identity{Node: "1", SPKI: "key1"}, false},
		{pki.Identity{Node: "1", SPKI: "key0"}, true},
		{pki.Identity{Node: "2", SPKI: "key2"}, true},
	} {
		d, _ := loadDirectory(t, nil)
		err := d.Authorise(c.peer)
		announces := len(d.unknown) > 0
		if errors.Is(err, transport.ErrNotMember) != c.refused || announces != c.refused {
			t.Errorf("%+v: %v, asks for an announcement: %v", c.peer, err, announces)
		}
	}
}

func TestMembersOutliveTheRegistry(t *testing.T) {
	dir := datadir.Layout(t.TempDir())
	must(t, os.Mkdir(dir.Identity(), 0o700))
	d, _ := loadDirectory(t, nil)
	d.SaveTo(dir, slog.New(slog.DiscardHandler))
	d.SaveCurrent()
	d, err := LoadDirectory(dir, &records{}, "0", nil)
	must(t, err)
	must(t, d.CheckMember("1"))

	must(t, os.Truncate(dir.IdentityFile(datadir.RosterFile), 5))
	if _, err := LoadDirectory(dir, &records{}, "0", nil); err == nil {
		t.Error("a damaged member list was taken")
	}
}

func TestHeardAddressCountsUntilTheRecordChanges(t *testing.T) {
	d, reg := loadDirectory(t, nil)
	expect := func(want string) {
		t.Helper()
		if got, err := d.Address("1"); err != nil || got != want {
			t.Errorf("%q, %v, want %q", got, err, want)
		}
	}
	d.hearAddress("1", "expired:1", -time.Hour)
	expect("old:1")
	d.hearAddress("1", "heard:1", time.Hour)
	expect("heard:1")
	reg.list[1].ClusterAddr = "recorded:1"
	expect("recorded:1")
}

func TestMovedNamesOfNobody(t *testing.T) {
	d, _ := loadDirectory(t, map[string]string{"n0": "a:1", "n1": "a:1", "1": "a:1", "n7": "a:1"})
	if got := d.ListMisnamed(); !slices.Equal(got, []string{"n7"}) {
		t.Errorf("nobody is called %q", got)
	}
}
