package api

import (
	"encoding/base64"
	"testing"

	"vigie/api/client"
)

// A photo that looks like none of the entry's others is written, and the answer
// warns of it: of a new one alone when a face is added, of all when an entry is
// made or imported.
func TestWarningsAboutUnlikeFaces(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	id := r.enrolled()
	path := "/v1/entries/" + id + "/faces"
	photo := func(text string) map[string]any {
		return map[string]any{"photo": map[string]any{"image": base64.StdEncoding.EncodeToString([]byte(text))}}
	}
	add := func(body map[string]any) []client.Warning {
		t.Helper()
		return decode[client.FaceWritten](t, r.want(201, ask{method: "POST", path: path, role: admin, body: body})).Warnings
	}
	want := func(what string, got []client.Warning, pointers ...string) {
		t.Helper()
		if len(got) != len(pointers) {
			t.Errorf("%s: warnings %+v, want %q", what, got, pointers)
			return
		}
		for i, w := range got {
			if w.Pointer != pointers[i] || w.Code != "face_unlike_others" || w.Detail == "" {
				t.Errorf("%s: %+v, want it at %q", what, w, pointers[i])
			}
		}
	}
	want("the first face", add(photo("one")))
	want("a face like the other", add(photo("two")))
	want("a photo unlike the others", add(photo("another: one")), "/photo")
	want("a face like most others", add(photo("three")))
	template := map[string]any{"model": testModel, "values": sampleFace([]byte("a third:")).Template}
	want("a template unlike the others", add(map[string]any{"template": template}), "/template")

	entry := entryInput()
	delete(entry, "births") // the same person twice is a warning of its own
	entry["faces"] = []any{photo("a:"), photo("four"), photo("b:"), photo("five")}
	w := decode[client.EntryWritten](t, r.want(201, ask{method: "POST", path: "/v1/entries", role: admin, body: entry}))
	want("a new entry", w.Warnings, "/faces/0", "/faces/2")

	entry["names"] = []any{map[string]any{"kind": "primary", "full": "Awa SARR"}}
	for _, dry := range []string{"?dry_run=true", ""} {
		rec := r.want(200, importAsk("entries"+dry, map[string]any{"line": 7, "entry": entry}))
		if report := decode[client.ImportReport](t, rec); len(report.Results) != 1 {
			t.Errorf("import%s: %+v", dry, report)
		} else {
			want("an import"+dry, report.Results[0].Warnings, "/faces/0", "/faces/2")
		}
	}
}
