package api

import (
	"io"
	"log/slog"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"vigie/api/auth"
	"vigie/api/internal/request"
	"vigie/watchlist"
)

// FuzzRequests sends fuzzed bodies, ids and parameters to every operation: no
// answer is a 5xx (but for 503), whoever asks.
func FuzzRequests(f *testing.F) {
	w := newWorld()
	s, err := New(w.deps(), Options{Passwords: cheap, Logger: slog.New(slog.NewTextHandler(io.Discard, nil)), MaxMatches: 64})
	if err != nil {
		f.Fatal(err)
	}
	var keys []string
	for k := range s.pipeline.Operations {
		keys = append(keys, k)
	}
	slices.Sort(keys)
	kinds := []string{request.MediaJSON, mediaPatch, "multipart/form-data; boundary=x", "text/plain"}
	admin, err := auth.NewAPIKeyToken("00000000000000aa")
	if err != nil {
		f.Fatal(err)
	}
	w.keys[admin.ID] = watchlist.APIKey{ID: admin.ID, SecretHash: admin.Hash(), Role: watchlist.RoleAdministrator}
	f.Add(0, 0, "x", "limit=1", `{"purpose":"test","reason":"abc"}`)
	f.Add(1, 2, "", "", "--x\r\nContent-Disposition: form-data; name=\"probe\"\r\nContent-Type: application/json\r\n\r\n{\"purpose\":\"test\",\"reason\":\"abc\"}\r\n--x--")
	f.Add(2, 1, "SEN-0192f0c1-3333-7abc-8def-0123456789ab", "min_index=1&consistency=local", `{"status":"active"}`)
	for key, body := range map[string]string{
		"PUT /v1/calibration":                           `{"file":"djI=","previous":"v1","reason":"on more people","dry_run":true}`,
		"POST /v1/entries/:entry/impact":                `{"purpose":"test","reason":"abc","travellers_per_day":10}`,
		"POST /v1/name-families/changes":                `{"kind":"extend","family":"Diallo","spellings":["Djaloo","ߖߊ"],"source":"civil register","justification":"both sides of the border","dry_run":true}`,
		"POST /v1/name-families/changes/:change/review": `{"accept":true,"reason":"seen in the register","revision":0}`,
		"POST /v1/faces/quality":                        `{"photo":{"image":"AAAA"}}`,
		"POST /v1/audit/replays":                        `{"purpose":"test","reason":"abc","as_of_index":1,"calibration":"v1","photos":[{"image":"AAAA","source":"live"}]}`,
		"POST /v1/entries/search":                       `{"purpose":"test","reason":"abc","text":"name:diallo \"faux passeport\" gao* -visa"}`,
		"POST /v1/match":                                `{"purpose":"test","reason":"abc","photos":[{"image":"AAAA","source":"live"},{"image":"AAAA","source":"document"}]}`,
	} {
		op := slices.Index(keys, key)
		if op < 0 {
			f.Fatalf("no operation %s", key)
		}
		f.Add(op, 0, "SEN-0192f0c1-3333-7abc-8def-0123456789ab", "", body)
	}
	f.Fuzz(func(t *testing.T, op, kind int, id, query, body string) {
		method, path, _ := strings.Cut(keys[uint(op)%uint(len(keys))], " ")
		req := httptest.NewRequest(method, samplePath.Replace(path), nil)
		req.URL.Path = strings.NewReplacer(":entry", id, ":face", id, ":user", id, ":key", id, ":batch", id, ":member", id, ":change", id).Replace(path)
		req.URL.RawQuery = query
		req.Body = io.NopCloser(strings.NewReader(body))
		req.ContentLength = int64(len(body))
		req.Header.Set("Content-Type", kinds[uint(kind)%uint(len(kinds))])
		req.Header.Set("If-Match", `"1"`)
		req.Header.Set("Authorization", "Bearer "+admin.String())
		rec := httptest.NewRecorder()
		s.Handler().ServeHTTP(rec, req)
		if rec.Code >= 500 && rec.Code != 503 {
			t.Errorf("%s %s: %d %s", method, req.URL, rec.Code, rec.Body)
		}
	})
}
