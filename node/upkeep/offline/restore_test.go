package offline

import (
	"os"
	"path/filepath"
	"testing"

	"vigie/cluster/store/datadir"
)

// auditFileOnly is a backup whose only file is an audit file of this name.
type auditFileOnly struct {
	RestoreSource
	name string
}

func (auditFileOnly) OnTraveller(func([]byte) error) {}

func (b auditFileOnly) Rest(_ func([]byte) error, auditFile func(string, []byte) error) error {
	return auditFile(b.name, []byte("content"))
}

// TestRestoredAuditFilesStayInTheirFolder: nothing is written outside the old log's folder, and its key is not written beside it.
func TestRestoredAuditFilesStayInTheirFolder(t *testing.T) {
	id, err := datadir.NewIdentity("n0", origin, founding)
	must(t, err)
	type outcome struct{ written, refused, isKey bool }
	for name, want := range map[string]outcome{"earlier/log": {written: true}, "../log": {refused: true}, AuditKeyName: {isKey: true}} {
		dir := datadir.Layout(t.TempDir())
		key, err := restoreFiles(dir, id, auditFileOnly{name: name}, noLog)
		_, missing := os.Stat(filepath.Join(dir.AuditBefore(), name))
		if got := (outcome{written: missing == nil, refused: err != nil, isKey: key != nil}); got != want {
			t.Errorf("%s: %+v, %v", name, got, err)
		}
	}
}
