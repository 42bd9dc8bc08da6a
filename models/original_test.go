package models

import (
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"vigie/internal/testkit"
	"vigie/watchlist"
)

// specimenOriginal returns a recipe that is converted from a small network, and the files of that network.
func specimenOriginal(t *testing.T) (r Recipe, graph, weights []byte) {
	t.Helper()
	graph, err := os.ReadFile("testdata/specimen.xml")
	if err != nil {
		t.Fatal(err)
	}
	weights = make([]byte, 2*141)
	model, err := ConvertOpenVINO(graph, weights)
	if err != nil {
		t.Fatal(err)
	}
	r.File = File{Name: "m.onnx", Size: int64(len(model)), SHA256: watchlist.Digest(model)}
	r.Original.Graph = OriginalFile{"m.xml", int64(len(graph)), watchlist.Digest(graph)}
	r.Original.Weights = OriginalFile{"m.bin", int64(len(weights)), watchlist.Digest(weights)}
	return r, graph, weights
}

// A download is installed only if it is the published file; otherwise nothing is written.
func TestInstallOriginalFromWeb(t *testing.T) {
	r, graph, weights := specimenOriginal(t)
	send := func(b []byte) http.HandlerFunc {
		return func(w http.ResponseWriter, _ *http.Request) { _, _ = w.Write(b) }
	}
	for want, serveWeights := range map[string]http.HandlerFunc{
		"":                                  send(weights),
		"m.bin answers with status 404":     http.NotFound,
		"m.bin has 281 bytes instead of":    send(weights[1:]),
		"m.bin has SHA-256":                 send(graph[:len(weights)]),
		"m.bin has more than the published": send(graph),
		"unexpected EOF": func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Content-Length", "282")
			_, _ = w.Write(weights[:100])
		},
	} {
		mux := http.NewServeMux()
		mux.Handle("/FP16/m.xml", send(graph))
		mux.Handle("/FP16/m.bin", serveWeights)
		server := httptest.NewServer(mux)
		folder, err := url.Parse(server.URL + "/FP16")
		if err != nil {
			t.Fatal(err)
		}
		dir := filepath.Join(t.TempDir(), "new")
		err = InstallOriginal(r, Download(t.Context(), folder, io.Discard), dir)
		server.Close()
		if want == "" {
			if p := VerifyFile(r.File, filepath.Join(dir, r.File.Name), ""); err != nil || p != nil {
				t.Errorf("the published files: %v, %v", err, p)
			}
		} else if _, absent := os.Stat(dir); err == nil || !strings.Contains(err.Error(), want) || absent == nil {
			t.Errorf("got %v, want %q and no folder (%v)", err, want, absent)
		}
	}
}

// The files may lie in the folder FP16, and a conversion that is not the recipe's file is not installed.
func TestInstallOriginalFromFolder(t *testing.T) {
	r, graph, weights := specimenOriginal(t)
	from := t.TempDir()
	if err := InstallOriginal(r, FolderSource(from), t.TempDir()); err == nil || !strings.Contains(err.Error(), "m.xml is missing") {
		t.Errorf("an empty folder: %v", err)
	}
	if err := os.Mkdir(filepath.Join(from, "FP16"), 0o700); err != nil {
		t.Fatal(err)
	}
	for name, content := range map[string][]byte{"m.xml": graph, "m.bin": weights} {
		if err := os.WriteFile(filepath.Join(from, "FP16", name), content, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	if err := InstallOriginal(r, FolderSource(from), t.TempDir()); err != nil {
		t.Error(err)
	}
	r.File.SHA256 = strings.Repeat("0", 64)
	if err := InstallOriginal(r, FolderSource(from), t.TempDir()); err == nil || !strings.Contains(err.Error(), "not the recipe's") {
		t.Errorf("another result: %v", err)
	}
}

// Intel's files convert to the very bytes that the recommended recipe names, and that its calibration was fitted with.
func TestRecommendedConversion(t *testing.T) {
	from := testkit.FindData("models", RecommendedRecipe)
	if _, err := os.Stat(from); err != nil {
		t.Skipf("SKIPPED: Intel's files are not in %s; set VIGIE_TESTDATA", from)
	}
	r, err := OpenRecipe(RecommendedRecipe)
	if err != nil {
		t.Fatal(err)
	}
	if err := InstallOriginal(r, FolderSource(from), t.TempDir()); err != nil {
		t.Error(err)
	}
}
