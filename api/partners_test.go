package api

import (
	"context"
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/node/feed/region"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/sharing"
)

// partnersFake is a country with one partner, Mali.
type partnersFake struct {
	nothing
	policy sharing.Policy
	export error
	// write replaces the export's content, if set.
	write func(io.Writer) error
	told  []region.PartnerDisclosure
	heard []region.DisclosedPart
	// holders are by entry.
	holders map[watchlist.EntryID][]region.EntryHolder
}

func (f *partnersFake) Country() (region.CountryStatus, error) {
	return region.CountryStatus{
		Country: "SEN", SetUp: true, Certified: true, Request: "request", Card: "card", Fingerprint: "ABCD",
		Border: watchlist.Border{Name: "DPAF", Threshold: 1, Epoch: 1, Serial: 2, Signers: []watchlist.FeedSigner{{Verifier: "public", Secret: "plantedsecret"}}, TLSKey: []byte("plantedsecret")},
	}, nil
}

func (f *partnersFake) Partners() ([]region.PartnerStatus, error) {
	return []region.PartnerStatus{{Partner: watchlist.Partner{Card: watchlist.PartnerCard{Country: "MLI", Name: "Police"}}, Fingerprint: "EFGH", Sending: &region.PartnerSending{Feed: "f", Size: 9, Verified: 7, Asked: testNow}}}, nil
}

func (f *partnersFake) Between() *sharing.Policy { return f.policy.Between() }

func (f *partnersFake) Sharing(version uint64) (region.SharingDecision, error) {
	if version > f.policy.Version {
		return region.SharingDecision{}, watchlist.ErrNotFound
	}
	return region.SharingDecision{Policy: f.policy, By: "awa", At: testNow.UnixMilli()}, nil
}

func (f *partnersFake) Survey() ([]region.EdgePostStatus, error) { return f.EdgePosts() }

func (f *partnersFake) ListLacking(string) ([]region.EdgePostStatus, error) { return nil, nil }

func (f *partnersFake) WriteFile(
	_ context.Context, _ watchlist.Country, _ watchlist.CourierOrder, _ func(watchlist.CourierContents), w io.Writer,
) error {
	if f.export != nil {
		return f.export
	}
	if f.write != nil {
		return f.write(w)
	}
	_, err := io.WriteString(w, "VIGIEFC")
	return err
}

func (f *partnersFake) SetUp(b watchlist.Border, _ bool) (command.BorderPut, error) {
	return command.BorderPut{Border: b}, nil
}

func (f *partnersFake) Pair(card, fingerprint string, follow, _ bool) (command.PartnerPut, error) {
	if fingerprint != "EFGH" {
		return command.PartnerPut{}, watchlist.ValidationError{{Pointer: "/fingerprint", Code: "not_allowed", Detail: "another"}}
	}
	return command.PartnerPut{Card: watchlist.PartnerCard{Country: "MLI", Name: card}, Follow: follow, Create: true}, nil
}

func (f *partnersFake) Rekey(c watchlist.Country) (command.FeedRekey, error) {
	if c != "MLI" {
		return command.FeedRekey{}, watchlist.ErrNotFound
	}
	return command.FeedRekey{}, nil
}

func (f *partnersFake) Copy(e *watchlist.Entry, g sharing.Groups) (*watchlist.Entry, error) {
	c := e.Clone()
	if !g.Has(sharing.Case) {
		c.Facts, c.Assessments, c.LegalBasis, c.Offence, c.CaseReference = "", "", "", "", ""
	}
	return c, nil
}

func (f *partnersFake) Returned(after string, limit int) ([]region.ReturnedRecord, string, error) {
	if after != "" {
		return []region.ReturnedRecord{
			{ID: "SEN-2", Report: true, Groups: sharing.Core | sharing.Documents, From: []string{"MLI"}},
		}, "", nil
	}
	return []region.ReturnedRecord{{ID: "SEN-1", Revision: 3, Groups: sharing.All &^ sharing.Case, LostPhotos: 2, From: []string{"MLI"}}}, "SEN-1", nil
}

// TestReturned: groups that did not come back are named, page after page.
func TestReturned(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	page := decode[client.ReturnedList](t, r.want(200, ask{path: "/v1/country/returned?limit=1", role: admin}))
	if x := page.Items[0]; x.Record != "SEN-1" || len(x.Missing) != 1 || x.Missing[0] != client.FieldGroupCase || x.LostPhotos != 2 || x.OffList || page.Next == "" {
		t.Fatalf("%+v", page)
	}
	page = decode[client.ReturnedList](t, r.want(200, ask{path: "/v1/country/returned?cursor=" + page.Next, role: admin}))
	if x := page.Items[0]; x.Kind != client.ReturnedRecordKindReport || len(x.Missing) > 0 {
		t.Errorf("%+v", page)
	}
}

func TestPartnerOperations(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	if body := r.want(200, ask{path: "/v1/country", role: admin}).Body.String(); strings.Contains(body, "plantedsecret") || !strings.Contains(body, "public") {
		t.Errorf("the country: %s", body)
	}
	r.want(200, ask{method: "PUT", path: "/v1/country", role: admin, body: map[string]any{"name": "DPAF", "country_keys": []string{"k"}}})
	r.want(200, ask{method: "PUT", path: "/v1/country/certificate", role: admin, body: map[string]any{"certificate": "c"}})
	r.want(200, ask{method: "POST", path: "/v1/country/epoch", role: admin, body: map[string]any{"epoch": 1, "reason": "the end was lost"}})
	r.want(422, ask{method: "POST", path: "/v1/partners", role: admin, body: map[string]any{"card": "c", "fingerprint": "no"}})
	r.want(200, ask{method: "POST", path: "/v1/partners", role: admin, body: map[string]any{"card": "c", "fingerprint": "EFGH", "follow": true}})
	if e := r.lastEvent(); e.Kind != watchlist.AuditPolicy || e.Subject != "partner:MLI" || e.Changes[0] != "card=EFGH" {
		t.Errorf("event %+v", e)
	}
	if p := decode[client.Partner](t, r.want(200, ask{path: "/v1/partners/MLI", role: admin})); p.Sending.Size != 9 || p.Sending.VerifiedSize != 7 {
		t.Errorf("%+v", p)
	}
	r.want(404, ask{path: "/v1/partners/GMB", role: admin})
	r.want(200, ask{method: "POST", path: "/v1/partners/MLI/rotate", role: admin})
	r.want(404, ask{method: "POST", path: "/v1/partners/GMB/rotate", role: admin})
	if got := r.want(200, ask{path: "/v1/partners/MLI/feed", role: admin}).Body.String(); got != "VIGIEFC" {
		t.Errorf("the file: %q", got)
	}
	r.w.partners.export = watchlist.ErrNotFound
	r.want(404, ask{path: "/v1/partners/MLI/feed", role: admin})
	r.w.partners.export = errors.New("disk")
	r.want(500, ask{path: "/v1/partners/MLI/feed", role: admin})
	r.want(200, ask{method: "DELETE", path: "/v1/partners/MLI", role: admin})
}

// TestExportStopsWithItsClient: an export that would never end fails at a write once the client has hung up.
func TestExportStopsWithItsClient(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	stopped := make(chan struct{})
	r.w.partners.write = func(w io.Writer) (err error) {
		defer close(stopped)
		for err == nil {
			_, err = w.Write(make([]byte, 4096))
		}
		return err
	}
	server := httptest.NewServer(r.s.Handler())
	defer server.Close()
	req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, server.URL+"/v1/partners/MLI/feed", nil)
	if err != nil {
		t.Fatal(err)
	}
	req.Header.Set("Authorization", "Bearer "+r.tokens[admin])
	res, err := server.Client().Do(req)
	if err != nil || res.StatusCode != http.StatusOK {
		t.Fatal(res, err)
	}
	res.Body.Close()
	select {
	case <-stopped:
	case <-time.After(2 * time.Minute):
		t.Error("the export goes on without a client")
	}
}

// TestSharingPolicyOperations: what is set is what is shown, and the preview says why.
func TestSharingPolicyOperations(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	in := map[string]any{
		"revision": 0, "grants": []any{map[string]any{"partner": "MLI", "groups": []string{"identity"}, "categories": []string{"smuggler"}, "reports": true}},
		"caveats": []any{map[string]any{"caveat": "armed", "withhold": []string{"photo"}}},
	}
	r.want(200, ask{method: "PUT", path: "/v1/sharing-policy", role: admin, body: in})
	put, ok := r.w.log[len(r.w.log)-1].Body.(command.SharingPut)
	if !ok || put.Policy.Grants[0].Groups != sharing.Identity || !put.Policy.Grants[0].Reports || put.Policy.Caveats[0].Withhold != sharing.Photo {
		t.Fatalf("%+v", put)
	}
	put.Policy.Format, put.Policy.Version, put.Policy.Owner = sharing.Format, 1, "SEN"
	r.w.partners.policy = put.Policy
	got := decode[client.SharingPolicy](t, r.want(200, ask{path: "/v1/sharing-policy", role: admin}))
	r.want(404, ask{path: "/v1/sharing-policy?revision=2", role: admin})
	if got.Revision != 1 || got.DecidedBy != "awa" || got.Grants[0].Partner != "MLI" || got.Grants[0].Groups[0] != "identity" || got.Caveats[0].Withhold[0] != "photo" {
		t.Errorf("%+v", got)
	}

	e := r.w.entries[watchlist.EntryID(r.enrolled())]
	path := "/v1/partners/MLI/entries/" + string(e.ID)
	e.ReleasableTo = nil
	if v := decode[client.PartnerPreview](t, r.want(200, ask{path: path, role: admin})); v.Shown || v.Code != "not_releasable" || !strings.Contains(v.Detail, "releasable_to") || len(v.Groups) != 6 {
		t.Errorf("%+v", v)
	}
	e.ReleasableTo = []watchlist.Country{"MLI"}
	v := decode[client.PartnerPreview](t, r.want(200, ask{path: path, role: admin}))
	if !v.Shown || !v.Groups[1].Shown || v.Groups[5].Shown || v.Groups[5].Detail == "" || v.Entry.Id != string(e.ID) || v.Entry.Offence != "" {
		t.Errorf("%+v", v)
	}
	if seen := r.lastEvent().Entries; len(seen) != 1 || seen[0] != e.ID {
		t.Errorf("the history of the entry does not have who looked: %v", seen)
	}
	e.ExpiresAt = testNow.UnixMilli()
	if v := decode[client.PartnerPreview](t, r.want(200, ask{path: path, role: admin})); v.Shown || v.Code != "expired" {
		t.Errorf("%+v", v)
	}
	r.want(404, ask{path: "/v1/partners/GMB/entries/" + string(e.ID), role: admin})
}

// lastSharing is the policy that was put in force last, as the state machine keeps it.
func lastSharing(t *testing.T, r *rig) sharing.Policy {
	t.Helper()
	put, ok := r.w.log[len(r.w.log)-1].Body.(command.SharingPut)
	if !ok {
		t.Fatal("no policy was set")
	}
	put.Policy.Format, put.Policy.Version, put.Policy.Owner = sharing.Format, 1, testOwner
	return put.Policy
}

func (f *partnersFake) Disclosures() ([]region.PartnerDisclosure, error) { return f.told, nil }

func (f *partnersFake) Holders(e watchlist.EntryID) ([]region.EntryHolder, error) {
	return f.holders[e], nil
}

func (f *partnersFake) Disclosed(watchlist.EntryID) ([]region.DisclosedPart, error) {
	return f.heard, nil
}

// TestDisclosures: the decision to show a partner more of an entry names it, the groups and
// the reason; what a partner disclosed stands beside its entry.
func TestDisclosures(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	id := r.enrolled()
	path := "/v1/partners/MLI/entries/" + id + "/disclosure"
	r.problem("invalid_request", ask{method: "POST", path: path, role: admin, body: map[string]any{"groups": []string{"case"}}})
	r.want(200, ask{method: "POST", path: path, role: admin, body: map[string]any{"groups": []string{"case", "photo"}, "reason": "confirmed at Kidira"}})
	put, ok := r.w.log[len(r.w.log)-1].Body.(command.Disclose)
	if !ok || put.To != "MLI" || string(put.Entry) != id || put.Groups != sharing.Case|sharing.Photo || put.End {
		t.Fatalf("%+v", put)
	}
	if e := r.lastEvent(); e.Kind != watchlist.AuditExport || e.Recipient != "MLI" || e.Reason != "confirmed at Kidira" || e.Changes[0] != "disclose=photo+case" || string(e.Entries[0]) != id {
		t.Errorf("event %+v", e)
	}
	r.w.partners.told = []region.PartnerDisclosure{{To: "GMB"}, {To: "MLI", Entry: watchlist.EntryID(id), Groups: sharing.Case, Reason: "hit", By: "awa", At: 1}}
	if l := decode[client.PartnerDisclosureList](t, r.want(200, ask{path: "/v1/partners/MLI/disclosures", role: admin})); len(l.Items) != 1 || l.Items[0].Groups[0] != "case" {
		t.Errorf("%+v", l)
	}

	e := r.w.entries[watchlist.EntryID(id)]
	r.w.blobs["ab"] = []byte("jpeg")
	const face = "0192f0c1-4444-7abc-8def-0123456789ab"
	r.w.partners.heard = []region.DisclosedPart{
		{Group: sharing.Photo, At: 2, Entry: &watchlist.Entry{ID: e.ID, Revision: 1, Faces: []watchlist.Face{{ID: face, Photo: "ab"}}}},
		{Group: sharing.Case, At: 2, Entry: &watchlist.Entry{ID: e.ID, Revision: 1, Facts: "seen before"}},
	}
	got := decode[client.Entry](t, r.want(200, ask{path: "/v1/entries/" + id, role: watchlist.RoleSupervisor}))
	if len(got.Disclosed) != 2 || got.Disclosed[1].Entry.Facts != "seen before" || got.Disclosed[1].Group != "case" || got.Facts != e.Facts {
		t.Errorf("%+v", got.Disclosed)
	}
	if b := r.want(200, ask{path: "/v1/entries/" + id + "/faces/" + face + "/photo", role: watchlist.RoleSupervisor}).Body.String(); b != "jpeg" {
		t.Errorf("the photo that was disclosed: %q", b)
	}
}
