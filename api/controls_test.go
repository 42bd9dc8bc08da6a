package api

import (
	"net/http"
	"net/url"
	"strings"
	"testing"

	"vigie/api/client"
	"vigie/api/internal/request"
	"vigie/watchlist"
)

func TestControlCharactersAreRefused(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	const role = watchlist.RoleAdministrator
	id := r.enrolled()
	type object = map[string]any
	post := func(path string, body any) ask { return ask{method: "POST", path: path, role: role, body: body} }
	for _, text := range []string{"abc\x1b[2J", "abc\x00", "abc\u202edef", "abc\u2067", "abc\u009b", "abc\rdef"} {
		form := post("/v1/match", "--x\r\nContent-Disposition: form-data; name=probe\r\nContent-Type: application/json\r\n\r\n"+
			jsonText(t, probeInput(object{"reason": text}))+"\r\n--x--")
		form.kind = "multipart/form-data; boundary=x"
		patch := ask{
			method: "PATCH", path: "/v1/entries/" + id, role: role, kind: mediaPatch, body: object{"reason": text, "status": "suspended"},
			header: map[string]string{"If-Match": `"1"`},
		}
		for _, tc := range []struct {
			field string
			ask   ask
		}{
			{"/reason", post("/v1/entries/"+id+"/withdraw", object{"reason": text})},
			{"/reason", post("/v1/entries", entryInput(object{"reason": text}))},
			{"/caveats/1", post("/v1/entries", entryInput(object{"caveats": []string{"police", text}}))},
			{"/reason", post("/v1/entries/search", searchInput(object{"reason": text}))},
			{"/label", post("/v1/keys", object{"label": text, "role": "officer"})},
			{"/label", post("/v1/imports/b1/entries", object{"label": text, "lines": []any{object{"line": 1, "entry": entryInput()}}})},
			{"/reason", form},
			{"/reason", patch},
			{"cursor", ask{method: "GET", path: "/v1/entries?cursor=" + url.QueryEscape(text), role: role}},
		} {
			p := r.problem("invalid", tc.ask)
			f := p.Errors[0]
			if f.Pointer+f.Parameter != tc.field || f.Code != "control_character" || !strings.Contains(f.Detail, "character 4 ") {
				t.Errorf("%s with %+q: %+v", tc.ask.path, text, f)
			}
			if strings.Contains(r.lastEvent().Reason, text) {
				t.Errorf("%s: %+q is in the audit log", tc.ask.path, text)
			}
		}
	}
	r.problem("invalid", post("/v1/keys", object{"label": "two\nlines", "role": "officer"}))

	lines := []any{object{"line": 1, "entry": entryInput(object{"facts": "a\u202eb"})}, object{"line": 2, "entry": entryInput()}}
	got := decode[client.ImportReport](t, r.want(http.StatusOK, post("/v1/imports/b2/entries", object{"lines": lines})))
	if got.Created != 1 || got.Rejected != 1 || got.Results[0].Errors[0].Pointer != "/facts" {
		t.Errorf("an import with one such line: %+v", got)
	}
}

func TestOrdinaryTextsPass(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	names := []any{map[string]any{"kind": "primary", "full": "\u200fعبد\u200cالله\u200d \u061cديالو\u200e"}}
	r.enrolled(map[string]any{"names": names, "facts": "Passengers: 12\n3\tboats", "reason": "first\r\nsecond"})
	framed := []string{"\x02P<UTOERIKSSON<<ANNA<MARIA<<<<<<<<<<<<<<<<<<<\r", "L898902C36UTO7408122F1204159ZE184226B<<<<<10\x03"}
	mrz := map[string]any{"lines": framed}
	r.want(http.StatusOK, ask{method: "POST", path: "/v1/mrz", role: watchlist.RoleOfficer, body: mrz})
	r.want(http.StatusOK, ask{method: "POST", path: "/v1/match", role: watchlist.RoleOfficer, body: probeInput(map[string]any{"mrz": mrz})})
}

func TestStoredControlCharactersBlockNoChange(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	const role, stored = watchlist.RoleAdministrator, "as the release \u202etook it"
	id := r.enrolled()
	r.alter(id, func(e *watchlist.Entry) { e.Facts = stored })
	change := func(method, kind string, revision uint64, body any) ask {
		header := map[string]string{"If-Match": request.FormatETag(revision)}
		return ask{method: method, path: "/v1/entries/" + id, role: role, kind: kind, body: body, header: header}
	}
	r.want(http.StatusOK, change("PATCH", mediaPatch, 1, `{"status":"suspended"}`))
	r.want(http.StatusOK, change("PUT", request.MediaJSON, 2, entryInput(map[string]any{"facts": stored, "offence": "another"})))
	r.problem("invalid", change("PUT", request.MediaJSON, 3, entryInput(map[string]any{"facts": stored + ", and more"})))
	r.want(http.StatusOK, ask{method: "POST", path: "/v1/entries/" + id + "/withdraw", role: role, body: `{"reason":"levé"}`})
}
