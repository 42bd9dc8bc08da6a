package demo

import (
	"embed"
	"io/fs"
	"net/http"
	"path"
	"strings"
)

// pages holds a notice, and below app the page that `make console` has built, if it has.
//
//go:embed pages
var pages embed.FS

// pagePolicy lets the page frame the console, and lets nobody frame the page.
const pagePolicy = "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; img-src 'self'; frame-src 'self'; " +
	"font-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'"

func servePage(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Content-Security-Policy", pagePolicy)
	w.Header().Set("Cross-Origin-Opener-Policy", "same-origin")
	name := path.Join("pages/app", strings.TrimPrefix(r.URL.Path, Path))
	if _, err := fs.Stat(pages, name); err != nil && r.URL.Path == Path {
		http.ServeFileFS(w, r, pages, "pages/notice.html")
		return
	}
	http.ServeFileFS(w, r, pages, name)
}
