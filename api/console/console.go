package console

import (
	"embed"
	"io/fs"
	"maps"
	"net/http"
	"path"
	"regexp"
	"slices"
	"strings"
	"sync"
)

// pages holds the notice, and below app what `make console` has built, if it has.
//
//go:embed all:pages
var pages embed.FS

// policy allows what comes from this node, photos that the page itself made, and
// nothing else: no inline script or style, no other host.
const policy = "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; img-src 'self' blob:; " +
	"font-src 'self'; manifest-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'"

// page is one embedded file as it is served.
type page struct {
	body []byte
	kind string
	// lasting: its address changes with its content.
	lasting bool
}

// kinds are the media types of what is served, whatever the machine calls them.
var kinds = map[string]string{
	".html": "text/html; charset=utf-8", ".css": "text/css; charset=utf-8", ".js": "text/javascript; charset=utf-8",
	".svg": "image/svg+xml", ".png": "image/png", ".webmanifest": "application/manifest+json", ".woff2": "font/woff2",
}

// loadFiles lists what is served by address. The console takes the notice's place.
var loadFiles = sync.OnceValue(func() map[string]page { return load(pages) })

func load(from fs.FS) map[string]page {
	out := map[string]page{}
	_ = fs.WalkDir(from, "pages", func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() || strings.Contains(name, "/.vite/") { // The bundler's notes are no pages.
			return err
		}
		body, err := fs.ReadFile(from, name)
		if err != nil {
			return err
		}
		at := strings.TrimPrefix(name, "pages")
		p := page{body: body, kind: kinds[path.Ext(name)]}
		if built, ok := strings.CutPrefix(at, "/app"); ok {
			at, p.lasting = built, strings.HasPrefix(built, "/assets/")
		}
		switch at {
		case "/notice.css":
			at = "/console.css"
		case "/notice.html":
			if _, taken := out["/"]; taken { // "app" is walked first
				return nil
			}
			at = "/"
		case "/index.html":
			at = "/"
		case "/docs.html":
			at = "/docs"
		}
		out[at] = p
		return nil
	})
	return out
}

// Paths lists the addresses that Handler answers.
func Paths() []string {
	return slices.Collect(maps.Keys(loadFiles()))
}

// Built tells whether this program holds the console, or only the notice.
func Built() bool {
	for _, p := range loadFiles() {
		if p.lasting {
			return true
		}
	}
	return false
}

var findScript = sync.OnceValue(func() string {
	return string(regexp.MustCompile(`/assets/index-[\w-]+\.js`).Find(loadFiles()["/"].body))
})

// Script returns the address of the console's first script, or "". It changes whenever any part of the console does.
func Script() string { return findScript() }

// Handler serves the pages under a Content-Security-Policy of their own. Files
// whose names change with their content may be kept for a year; the page that
// names them is never kept.
func Handler() http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		p, ok := loadFiles()[r.URL.Path]
		if !ok {
			http.NotFound(w, r)
			return
		}
		h := w.Header()
		h.Set("Content-Type", p.kind)
		h.Set("Content-Security-Policy", policy)
		h.Set("Permissions-Policy", "camera=(self), microphone=(), geolocation=()")
		h.Set("Cross-Origin-Opener-Policy", "same-origin")
		if p.lasting {
			h.Set("Cache-Control", "public, max-age=31536000, immutable")
		}
		// A client that went away can't be told.
		_, _ = w.Write(p.body)
	})
}
