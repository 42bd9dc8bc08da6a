package console

import (
	"net/http/httptest"
	"regexp"
	"strings"
	"testing"
	"testing/fstest"
)

func get(path string) *httptest.ResponseRecorder {
	rec := httptest.NewRecorder()
	Handler().ServeHTTP(rec, httptest.NewRequest("GET", path, nil))
	return rec
}

func TestPages(t *testing.T) {
	t.Parallel()
	for _, p := range Paths() {
		rec := get(p)
		kind := rec.Header().Get("Content-Type")
		if rec.Code != 200 || rec.Body.Len() == 0 || kind == "" {
			t.Errorf("%s: %d %v", p, rec.Code, rec.Header())
		}
		if strings.Contains(rec.Header().Get("Content-Security-Policy"), "unsafe") {
			t.Errorf("%s: %s", p, rec.Header().Get("Content-Security-Policy"))
		}
		if lasting := strings.Contains(rec.Header().Get("Cache-Control"), "immutable"); lasting != strings.HasPrefix(p, "/assets/") {
			t.Errorf("%s: Cache-Control %q", p, rec.Header().Get("Cache-Control"))
		}
		if strings.HasPrefix(kind, "text/html") {
			checkPage(t, p, rec.Body.String())
		}
	}
	if rec := get("/assets/none.js"); rec.Code != 404 {
		t.Errorf("a page that isn't there: %d", rec.Code)
	}
	if !Built() {
		t.Log("*** the console is not built: only its notice was tested ('make console' builds it)")
	}
}

var (
	inline = regexp.MustCompile(`(?i)<script(?:>|[^>]*>[^<])|style=|<style|https?://|\son[a-z]+=`)
	links  = regexp.MustCompile(`(?:href|src)="([^"]*)"`)
)

// checkPage: a page breaks not its own policy, and points to what exists.
func checkPage(t *testing.T, name, page string) {
	t.Helper()
	for _, lang := range []string{`lang="fr"`, `lang="en"`, `lang="pt"`} {
		if !strings.Contains(page, lang) {
			t.Errorf("%s lacks %s", name, lang)
		}
	}
	if m := inline.FindString(page); m != "" {
		t.Errorf("%s breaks its own policy: %s", name, m)
	}
	for _, m := range links.FindAllStringSubmatch(page, -1) {
		if _, ok := loadFiles()[m[1]]; !ok && m[1] != "/openapi.json" && m[1] != "/health/live" {
			t.Errorf("%s points to %s, which doesn't exist", name, m[1])
		}
	}
}

// TestNotice: without a build the notice is at /, with one the console.
func TestNotice(t *testing.T) {
	t.Parallel()
	built := fstest.MapFS{}
	for name, body := range map[string]string{"notice.html": "notice", "notice.css": "style", "app/index.html": "console", "app/assets/a-1.js": "1"} {
		built["pages/"+name] = &fstest.MapFile{Data: []byte(body)}
	}
	if got := load(built); string(got["/"].body) != "console" || len(got) != 3 || !got["/assets/a-1.js"].lasting || got["/"].lasting {
		t.Errorf("%v", got)
	}
	delete(built, "pages/app/index.html")
	delete(built, "pages/app/assets/a-1.js")
	if got := load(built); string(got["/"].body) != "notice" || string(got["/console.css"].body) != "style" {
		t.Errorf("%v", got)
	}
	page, err := pages.ReadFile("pages/notice.html")
	if err != nil {
		t.Fatal(err)
	}
	checkPage(t, "the notice", string(page))
}
