package search

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
)

// fakePeers is a program that answers as peers does.
func fakePeers(t *testing.T, script string) *peers {
	t.Helper()
	file := filepath.Join(t.TempDir(), "peers")
	if err := os.WriteFile(file, []byte("#!/bin/sh\nwhile read -r what rest; do\n"+script+"\ndone\n"), 0o700); err != nil {
		t.Fatal(err)
	}
	p, err := startPeers(file)
	if err != nil {
		t.Skipf("no shell to play the peers: %v", err)
	}
	t.Cleanup(func() {
		if err := p.close(); err != nil {
			t.Error(err)
		}
		if _, err := os.Stat(p.dir); !os.IsNotExist(err) {
			t.Error("the shared files are still there")
		}
	})
	return p
}

func TestPeersShareVectorsAndAnswer(t *testing.T) {
	p := fakePeers(t, `case $what in
data) set -- $rest; [ $(stat -c %s $1) = 256000 ] && echo ok || echo error size;;
queries) set -- $rest; [ $(stat -c %s $1) = 1536 ] && echo ok || echo error size;;
search) set -- $rest; echo ok 1500 $2 7 -1 $1 8 9;;
*) echo error no such thing;;
esac`)
	d := tiny(t, 500, 3)
	if err := p.load(d); err != nil {
		t.Fatal(err)
	}
	took, rows, err := p.search(3, 2)
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff([][]int64{{2, 7, -1}, {3, 8, 9}}, rows); diff != "" || took != 1500*time.Nanosecond {
		t.Errorf("took %v\n%s", took, diff)
	}
	if _, _, err := p.search(10, 2); err == nil {
		t.Error("too few rows in the answer must be an error")
	}
	if _, err := p.do("dance"); err == nil || !strings.Contains(err.Error(), "no such thing") {
		t.Errorf("an error answer gave %v", err)
	}
}
