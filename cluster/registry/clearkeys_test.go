package registry

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"testing"

	"vigie/cluster/store/seal"
	"vigie/watchlist"

	bolt "go.etcd.io/bbolt"
)

// listsOfFormat20 is the bucket of the named lists as release 1.1.0 wrote it.
var listsOfFormat20 = bucket{name: "list_sources", since: 20}

// listFile is a registry file, and the named lists that it should hold.
type listFile struct {
	*testing.T
	path  string
	key   *seal.Key
	lists []watchlist.ListSource
}

func (f *listFile) must(err error) {
	f.Helper()
	must(f, err)
}

// writeListFile makes a file of format 20, and then puts lists into a bucket.
func writeListFile(t *testing.T, b bucket, count int) *listFile {
	key, err := seal.NewKey()
	f := &listFile{T: t, path: filepath.Join(t.TempDir(), "r.db"), key: key}
	f.must(err)
	s, err := Open(f.path, key)
	f.must(err)
	f.must(s.Update(1, 1, func(tx *Tx) error {
		f.must(DigestKey.Put(tx, []byte("key")))
		for i := range count {
			list := watchlist.ListSource{Name: fmt.Sprintf("specimen-%02d", i)}
			f.lists = append(f.lists, list)
			f.must(tx.putAs(b, listSourceKey(list), list))
		}
		return nil
	}))
	f.must(s.Close())
	return f
}

// check opens the file, compares its lists and format, and returns its state.
func (f *listFile) check(open func(string, Sealer) (*Store, error), wantFormat uint16) State {
	f.Helper()
	s, err := open(f.path, f.key)
	f.must(err)
	defer func() { f.must(s.Close()) }()
	f.must(s.Verify(f.Context()))
	lists, err := ListSources.List(s)
	f.must(err)
	if !reflect.DeepEqual(lists, f.lists) {
		f.Errorf("the lists are %v, want %v", lists, f.lists)
	}
	g := s.current.Load()
	f.must(g.db.View(func(tx *bolt.Tx) error {
		if format := binary.BigEndian.Uint16(tx.Bucket(metaBucket).Get(metaFormat)); format != wantFormat {
			f.Errorf("the format is %d, want %d", format, wantFormat)
		}
		return tx.Bucket([]byte(ListSources.name)).ForEach(func(key, _ []byte) error {
			if bytes.Contains(key, []byte("specimen")) != (wantFormat == 20) {
				f.Errorf("format %d has the key %q", wantFormat, key)
			}
			return nil
		})
	}))
	return *g.state.Load()
}

func TestNamesOfListsAreNotInTheFile(t *testing.T) {
	hiddenInPlace := writeListFile(t, listsOfFormat20, 30)
	g, err := openGeneration(hiddenInPlace.path, hiddenInPlace.key)
	hiddenInPlace.must(err)
	hiddenInPlace.must(g.release())
	for name, f := range map[string]*listFile{
		"new": writeListFile(t, ListSources.bucket, 30), "of 1.1.0": writeListFile(t, listsOfFormat20, 30),
		"upgraded by 1.2.0": hiddenInPlace,
	} {
		f.check(Open, 22)
		content, err := os.ReadFile(f.path)
		f.must(err)
		if bytes.Contains(content, []byte("specimen")) {
			t.Errorf("a file that is %s shows the name of a list", name)
		}
		f.check(Open, 22)
		if again, err := os.ReadFile(f.path); err != nil || !bytes.Equal(again, content) {
			t.Errorf("a file that is %s is written anew at each start: %v", name, err)
		}
	}
}

func TestOpenHidesClearKeys(t *testing.T) {
	f := writeListFile(t, listsOfFormat20, 30)
	before := f.check(OpenReadOnly, 20)
	for _, open := range []func(string, Sealer) (*Store, error){Open, Open, OpenReadOnly} {
		if after := f.check(open, 22); after != before {
			t.Errorf("the state was %v, and is %v", before, after)
		}
	}
	s, err := Open(f.path, f.key)
	f.must(err)
	f.must(s.Update(2, 1, func(tx *Tx) error {
		f.must(ListSources.Remove(tx, f.lists[0]))
		return ListSources.Put(tx, f.lists[1])
	}))
	f.must(s.Close())
	f.lists = f.lists[1:]
	f.check(Open, 22)
}

func TestFileWithoutListsKeepsItsFormat(t *testing.T) {
	writeListFile(t, listsOfFormat20, 0).check(Open, 20)
}

func TestReplaceHidesClearKeys(t *testing.T) {
	f := writeListFile(t, listsOfFormat20, 30)
	old, err := OpenReadOnly(f.path, f.key)
	f.must(err)
	defer old.Close()
	view, err := old.View()
	f.must(err)
	defer view.Close()
	f.path += ".restored"
	s, err := Open(f.path, f.key)
	f.must(err)
	f.must(s.Replace(func(add func(Record) error) (State, error) {
		for r, err := range view.Records() {
			f.must(err)
			f.must(add(r))
		}
		return view.State(), nil
	}))
	f.must(s.Close())
	f.check(Open, 22)
}
