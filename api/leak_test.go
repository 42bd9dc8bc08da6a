package api

import (
	"bytes"
	"context"
	"encoding/base64"
	"fmt"
	"net/http/httptest"
	"strings"
	"testing"

	"vigie/api/apitest"
	"vigie/api/internal/request"
	"vigie/internal/testkit"
	"vigie/watchlist"
)

func leaks(t *testing.T, what, text string) {
	t.Helper()
	apitest.CheckNotRepeated(t, what, text)
}

// TestNothingSentIsRepeated sends planted values through every gate and looks
// for them everywhere.
func TestNothingSentIsRepeated(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	t.Parallel()
	r := newRig(t)
	r.tap.match = func(context.Context, watchlist.Probe) (*watchlist.Lead, error) {
		return nil, &watchlist.FaceError{Code: watchlist.FaceNone, Detail: "no face"}
	}
	for key, op := range r.s.pipeline.Operations {
		method, path, _ := strings.Cut(key, " ")
		for i, b := range apitest.ListPlantedBodies() {
			kinds := op.Consumes
			if len(kinds) == 0 {
				kinds = []string{request.MediaJSON}
			}
			for _, kind := range kinds {
				a := ask{method: method, path: samplePath.Replace(path), role: admin, body: b, kind: kind, header: map[string]string{"If-Match": `"1"`, "Accept": "*/*"}}
				if kind == request.MediaMultipart {
					a.kind += "; boundary=" + apitest.PlantedName
				}
				rec := r.do(a)
				leaks(t, fmt.Sprintf("%s with body %d", op.ID, i), rec.Body.String()+fmt.Sprint(rec.Header()))
				if apitest.IsFault(rec.Code) {
					t.Errorf("%s with body %d: %d %s", op.ID, i, rec.Code, rec.Body)
				}
			}
		}
		spoilPath(t, r, method, path)
	}
	leaks(t, "the log", r.log.String())
	if !strings.Contains(r.log.String(), `"operation":"match"`) {
		t.Error("the log was not written at all")
	}
	for _, e := range r.tap.events {
		leaks(t, "an audit event", fmt.Sprintf("%+v", e))
	}
	leaks(t, "the metrics", r.want(200, ask{method: "GET", path: "/metrics", role: admin}).Body.String())
}

// spoilPath puts planted values into path, query and headers.
func spoilPath(t *testing.T, r *rig, method, path string) {
	t.Helper()
	bad := samplePath.Replace(strings.NewReplacer(":entry", "PLANTED-DIALLO", ":face", "ZZ9PLANT", ":user", "ZZ9PLANT", ":key", "ZZ9PLANT", ":member", "ZZ9PLANT", ":batch", "..ZZ9PLANT").Replace(path))
	for _, query := range apitest.ListPlantedQueries() {
		a := ask{method: method, path: bad + "?" + query, role: admin, header: apitest.MakePlantedHeaders()}
		rec := r.do(a)
		leaks(t, method+" "+path+" spoilt", rec.Body.String()+fmt.Sprint(rec.Header()))
	}
	rec := httptest.NewRecorder()
	r.s.Handler().ServeHTTP(rec, r.request(ask{method: method, path: bad, token: apitest.PlantedCredential}))
	leaks(t, method+" "+path+" with a bad key", rec.Body.String())
}

// TestLeakDetectorWorks: a good answer does repeat what it must, so the search
// above finds what is there.
func TestLeakDetectorWorks(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	id := r.enrolled(map[string]any{"names": []any{map[string]any{"kind": "primary", "full": "PLANTED-DIALLO"}}})
	rec := r.want(200, ask{method: "GET", path: "/v1/entries/" + id, role: admin})
	if !strings.Contains(rec.Body.String(), apitest.PlantedName) {
		t.Fatal("the entry's name was not found in its own answer")
	}
	if !bytes.Contains([]byte(base64.StdEncoding.EncodeToString([]byte("PLANTEDPHOTO"))), []byte(apitest.PlantedPhoto)) {
		t.Fatal("the planted photo is not what the requests hold")
	}
	leaks(t, "the log of a read", r.log.String())
}

// TestValidatorTextHoldsNoValues: the checker's own error text, which nothing
// shows, holds no values either: the second line of defence.
func TestValidatorTextHoldsNoValues(t *testing.T) {
	t.Parallel()
	schema := contractDoc(t).Components.Schemas["MatchRequest"].Value
	values := make([]any, 130)
	for i := range values {
		values[i] = "987654321.125"
	}
	err := schema.VisitJSON(map[string]any{
		"names": []any{map[string]any{"full": 7, "script": "PLANTED-DIALLO"}}, "purpose": "ZZ9PLANT",
		"templates": []any{map[string]any{"values": values, "model": "ZZ9PLANT"}},
	}, request.SchemaOptions()...)
	if err == nil {
		t.Fatal("accepted")
	}
	leaks(t, "the checker's text", err.Error())
}
