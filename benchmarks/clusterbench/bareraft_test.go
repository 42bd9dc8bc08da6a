package clusterbench

import (
	"fmt"
	"os"
	"testing"
	"time"
)

// TestWritesAreOnAMajority: what three processes count as written is in the log
// files of at least two.
func TestWritesAreOnAMajority(t *testing.T) {
	dir := t.TempDir()
	c, err := StartBareRaft(dir, func(dir, id string) []string { return []string{os.Args[0], "node", dir, id} })
	if err != nil {
		t.Fatal(err)
	}
	if n := len(c.nodes); n != size {
		t.Errorf("%d processes", n)
	}
	var res Rate
	for try := 0; try == 0 || res.Failed > 0 && try < 20; try++ { // a busy machine may elect another leader
		if res, err = c.Write(t.Context(), BareLoad{Clients: 4, Bytes: 1000, During: 200 * time.Millisecond}); err != nil {
			t.Fatal(err)
		}
	}
	if res.Latency.Count == 0 || res.Failed != 0 || res.Seconds < 0.2 {
		t.Errorf("%+v", res)
	}
	if err := c.Close(); err != nil {
		t.Fatal(err)
	}
	holding := 0
	for i := range size {
		if entries(t, fmt.Sprintf("%s/bare%d", dir, i+1)) >= uint64(res.Latency.Count) {
			holding++
		}
	}
	if holding < 2 {
		t.Errorf("%d nodes hold all %d entries", holding, res.Latency.Count)
	}
}

// TestSaysWhatItCant: an unstarted node and a program that is none give errors.
func TestSaysWhatItCant(t *testing.T) {
	p, err := start([]string{os.Args[0], "node", t.TempDir(), "x"})
	if err != nil {
		t.Fatal(err)
	}
	if err := p.Call("Node.IsLeader", struct{}{}, new(bool)); err == nil {
		t.Error("a node without peers answered")
	}
	if err := p.close(); err != nil {
		t.Error(err)
	}
	if _, err := StartBareRaft(t.TempDir(), func(string, string) []string { return []string{"/bin/false"} }); err == nil {
		t.Error("no error of a program that is no node")
	}
}
