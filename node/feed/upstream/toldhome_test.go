package upstream

import (
	"os"
	"testing"

	"vigie/cluster/store/datadir"
	"vigie/internal/testkit"
)

// TestToldHome: a post remembers over a restart in which epoch its home had all findings; without a
// note, or with a damaged one, it sends them again after any loss.
func TestToldHome(t *testing.T) {
	n := &Service{Dir: datadir.Layout(t.TempDir())}
	testkit.Must(t, os.Mkdir(n.Dir.Identity(), 0o700))
	if got := n.ToldHome(); got != 1 {
		t.Errorf("without a note: %d", got)
	}
	if err := n.NoteToldHome(3); err != nil || n.ToldHome() != 3 {
		t.Errorf("noted: %d, %v", n.ToldHome(), err)
	}
	if err := os.WriteFile(n.Dir.IdentityFile(datadir.ToldHomeFile), []byte("x"), 0o600); err != nil || n.ToldHome() != 1 {
		t.Errorf("damaged: %d, %v", n.ToldHome(), err)
	}
}
