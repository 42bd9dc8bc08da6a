package api

import (
	"io"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"vigie/api/apitest"
	"vigie/api/internal/request"
)

// FuzzRequests sends fuzzed bodies, ids and parameters to every operation: no
// answer is a 5xx (but for 503), whoever asks.
func FuzzRequests(f *testing.F) {
	r := newRig(f, func(o *setup) { o.MaxMatches, o.ReadPatience = 64, 50*time.Millisecond })
	s := r.s
	var keys []string
	for k := range s.pipeline.Operations {
		keys = append(keys, k)
	}
	slices.Sort(keys)
	kinds := []string{request.MediaJSON, mediaPatch, "multipart/form-data; boundary=x", "text/plain"}
	for i, seed := range apitest.ListSeeds() {
		op := i
		if seed.Operation != "" {
			op = slices.IndexFunc(keys, func(key string) bool { return s.pipeline.Operations[key].ID == seed.Operation })
		}
		kind := slices.Index(kinds, seed.Media)
		if op < 0 || kind < 0 {
			f.Fatalf("seed %d has an unknown operation or media type", i)
		}
		f.Add(op, kind, seed.ID, seed.Query, seed.Body)
	}
	f.Fuzz(func(t *testing.T, op, kind int, id, query, body string) {
		method, path, _ := strings.Cut(keys[uint(op)%uint(len(keys))], " ")
		if method == "PUT" && strings.HasPrefix(path, "/v1/webhooks/") && strings.Contains(body, "/") {
			t.Skip("the node would call an address that the fuzzer has made up")
		}
		req := httptest.NewRequest(method, samplePath.Replace(path), nil)
		req.URL.Path = strings.NewReplacer(":entry", id, ":face", id, ":user", id, ":key", id, ":batch", id, ":member", id, ":change", id).Replace(path)
		req.URL.RawQuery = query
		req.Body = io.NopCloser(strings.NewReader(body))
		req.ContentLength = int64(len(body))
		req.Header.Set("Content-Type", kinds[uint(kind)%uint(len(kinds))])
		req.Header.Set("If-Match", `"1"`)
		req.Header.Set("Authorization", "Bearer "+r.tokens[admin])
		rec := httptest.NewRecorder()
		s.Handler().ServeHTTP(rec, req)
		if apitest.IsFault(rec.Code) {
			t.Errorf("%s %s: %d %s", method, req.URL, rec.Code, rec.Body)
		}
	})
}
