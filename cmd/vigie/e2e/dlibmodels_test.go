//go:build e2e

package e2e

import (
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"vigie/models"
)

// TestSourcesOfDlibModels checks that make prefers a folder or the makers, and says when it takes the package's copy.
func TestSourcesOfDlibModels(t *testing.T) {
	t.Parallel()
	var asked atomic.Bool
	makers := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		asked.Store(true)
		http.ServeFile(w, r, filepath.Join(repoRoot, "var", r.URL.Path))
	}))
	defer makers.Close()
	damaged := t.TempDir()
	writeFile(t, filepath.Join(damaged, models.Manifest()[0].Name), []byte("no model"))
	for _, c := range []struct {
		setting         string
		asks, takesCopy bool
	}{
		{"DOWNLOAD=yes", true, false},
		{"URL=" + makers.URL + "/absent", true, true},
		{"FROM=var/models", false, false},
		{"FROM=" + damaged, false, true},
		{"DOWNLOAD=no", false, true},
	} {
		dir := t.TempDir()
		out := runOutside(t, repoRoot, "make", "models", "DLIB_DIR="+dir, "URL="+makers.URL+"/models", "DOWNLOAD=yes", c.setting)
		problems := models.Verify(dir)
		if asked.Swap(false) != c.asks || strings.Contains(out, "from a copy") != c.takesCopy || len(problems) > 0 {
			t.Errorf("%s: %v\n%s", c.setting, problems, out)
		}
	}
}
