package api

import (
	"bytes"
	"context"
	"fmt"
	"net/http"
	"runtime/pprof"
	"slices"
	"strings"
	"testing"

	"vigie/api/client"
	"vigie/cluster/registry"
	"vigie/node/feed/feedserve"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
	"vigie/watchlist/feed/feedtest"
	"vigie/watchlist/sharing"
)

// certifyCountry sets the country up for partners and posts, with one offline key.
func (r *rig) certifyCountry() {
	r.Helper()
	signer, key := feedtest.Key(r, "SEN/country/1", "offline")
	r.want(200, ask{method: "PUT", path: "/v1/country", role: admin, body: map[string]any{"name": "DPAF", "country_keys": []string{key}}})
	unsigned := mustRead(feed.ParseRequest([]byte(mustRead(r.node.Partners.Country()).Request)))
	certificate := map[string]any{"certificate": string(mustRead(unsigned.Sign(signer)))}
	r.want(200, ask{method: "PUT", path: "/v1/country/certificate", role: admin, body: certificate})
}

// askToPair makes a country that exchanges files by courier, and returns the request that pairs with it.
func (r *rig) askToPair(country watchlist.Country) (pair map[string]any, partner *feedtest.Origin) {
	own := mustRead(registry.Border.Get(r.node.Registry))
	partner = feedtest.New(r, mustRead(feedserve.NewFeedID(country, testOwner)), own.RecipientPublic)
	partner.Now = testNow.UnixMilli()
	border := mustRead(feedserve.NewBorder(country, testNow))
	border.Name, border.CountryKeys, border.Threshold = "Police", partner.Country.Keys, partner.Country.Threshold
	card := mustRead(feedserve.Card(country, border))
	return map[string]any{"card": mustRead(feed.FormatCard(card)), "fingerprint": feed.Fingerprint(card), "follow": true}, partner
}

func (r *rig) pair(country watchlist.Country) *feedtest.Origin {
	r.Helper()
	body, partner := r.askToPair(country)
	r.want(200, ask{method: "POST", path: "/v1/partners", role: admin, body: body})
	return partner
}

// newPartnerRig is a country with one partner, Mali.
func newPartnerRig(t *testing.T) (*rig, *feedtest.Origin) {
	r := newRig(t)
	r.certifyCountry()
	return r, r.pair("MLI")
}

// TestReturned: groups that did not come back are named, page after page.
func TestReturned(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.plantEntries(&watchlist.Entry{ID: "SEN-1", Revision: 3})
	plantEach(r, (*registry.Tx).PutReport, &watchlist.ReportedDocument{ID: "SEN-2"})
	plantEach(r, (*registry.Tx).PutReturned,
		registry.Returned{
			Entry: "SEN-1", Revision: 3, Groups: sharing.All &^ sharing.Case, Lacks: make([]registry.LackedPhoto, 2), From: []string{"MLI"},
		},
		registry.Returned{Entry: "SEN-2", Report: true, Groups: sharing.Core | sharing.Documents, From: []string{"MLI"}})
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
	r.certifyCountry()
	signer := mustRead(registry.Border.Get(r.node.Registry)).Signers[0]
	country := decode[any](t, r.want(200, ask{path: "/v1/country", role: admin}))
	if text := fmt.Sprint(country); strings.Contains(text, signer.Secret) || !strings.Contains(text, signer.Verifier) {
		t.Errorf("the country: %s", text)
	}
	pair, _ := r.askToPair("MLI")
	r.want(422, ask{method: "POST", path: "/v1/partners", role: admin, body: map[string]any{"card": pair["card"], "fingerprint": "no"}})
	r.want(200, ask{method: "POST", path: "/v1/partners", role: admin, body: pair})
	if e := r.lastEvent(); e.Kind != watchlist.AuditPolicy || e.Subject != "partner:MLI" || e.Changes[0] != fmt.Sprint("card=", pair["fingerprint"]) {
		t.Errorf("event %+v", e)
	}
	r.want(422, ask{path: "/v1/partners/MLI/feed", role: admin}) // Mali's version is not known yet.
	r.shareWithMali("identity")
	r.enrolled(toMali)
	if p := decode[client.Partner](t, r.want(200, ask{path: "/v1/partners/MLI", role: admin})); p.Sending.Size == 0 || p.Sending.VerifiedSize != 0 {
		t.Errorf("%+v", p)
	}
	r.want(404, ask{path: "/v1/partners/GMB", role: admin})
	r.want(200, ask{method: "POST", path: "/v1/partners/MLI/rotate", role: admin})
	r.want(404, ask{method: "POST", path: "/v1/partners/GMB/rotate", role: admin})
	if got := r.want(200, ask{path: "/v1/partners/MLI/feed", role: admin}).Body.String(); !strings.HasPrefix(got, "VIGIEF") {
		t.Errorf("the file: %.20q", got)
	}
	r.want(404, ask{path: "/v1/partners/GMB/feed", role: admin})
	broken := feedserve.Config{Registry: r.openUnreadable(), Logger: r.node.Log, Clock: r.node.Cluster.Clock.TrustedTime}
	r.node.Partners.Server = mustRead(feedserve.New(broken))
	r.want(500, ask{path: "/v1/partners/MLI/feed", role: admin})
	r.node.Partners.Server = r.node.Feeds
	r.want(200, ask{method: "POST", path: "/v1/country/epoch", role: admin, body: map[string]any{"epoch": 1, "reason": "the end was lost"}})
	r.want(200, ask{method: "DELETE", path: "/v1/partners/MLI", role: admin})
}

var toMali = map[string]any{"releasable_to": []string{"MLI"}}

func (r *rig) shareWithMali(groups ...string) {
	r.Helper()
	policy := map[string]any{"revision": 0, "grants": []any{map[string]any{"partner": "MLI", "groups": groups}}, "caveats": []any{}}
	r.want(200, ask{method: "PUT", path: "/v1/sharing-policy", role: admin, body: policy})
	sent := mustRead(r.node.Partners.Partners())[0].Sending.ID
	r.propose(command.FeedBodies{Feed: string(sent), Version: feed.BodiesV8}) // Mali has shown that it runs a present version.
}

// TestExportStopsWithItsClient: once the client has hung up, nothing goes on writing a courier's file.
func TestExportStopsWithItsClient(t *testing.T) {
	r, _ := newPartnerRig(t)
	r.shareWithMali("identity", "photo")
	r.tap.enrol = func(p watchlist.Photo) (watchlist.FaceSample, []byte, error) {
		return sampleFace(p.Bytes), bytes.Repeat(p.Bytes, 100<<10), nil
	}
	for _, photo := range []string{"one", "two"} {
		r.enrolled(toMali, map[string]any{"faces": []any{map[string]any{"photo": map[string]any{"image": []byte(photo)}}}})
	}
	connection, hangUp := context.WithCancel(t.Context())
	defer func() {
		hangUp()
		if v := recover(); v != http.ErrAbortHandler {
			t.Errorf("the answer was not broken off: %v", v)
		}
		r.await("the end of the export", func() bool {
			var stacks strings.Builder
			r.must(pprof.Lookup("goroutine").WriteTo(&stacks, 1))
			return !strings.Contains(stacks.String(), ".WriteFile")
		})
	}()
	r.s.Handler().ServeHTTP(gone{newRecorder()}, r.request(ask{
		method: "GET", path: "/v1/partners/MLI/feed", role: admin,
	}).WithContext(connection))
}

// TestSharingPolicyOperations: what is set is what is shown, and the preview says why.
func TestSharingPolicyOperations(t *testing.T) {
	t.Parallel()
	r, _ := newPartnerRig(t)
	in := map[string]any{
		"revision": 0, "grants": []any{map[string]any{"partner": "MLI", "groups": []string{"identity"}, "categories": []string{"smuggler"}, "reports": true}},
		"caveats": []any{map[string]any{"caveat": "armed", "withhold": []string{"photo"}}},
	}
	r.want(200, ask{method: "PUT", path: "/v1/sharing-policy", role: admin, body: in})
	put, ok := r.tap.commands[len(r.tap.commands)-1].Body.(command.SharingPut)
	if !ok || put.Policy.Grants[0].Groups != sharing.Identity || !put.Policy.Grants[0].Reports || put.Policy.Caveats[0].Withhold != sharing.Photo {
		t.Fatalf("%+v", put)
	}
	got := decode[client.SharingPolicy](t, r.want(200, ask{path: "/v1/sharing-policy", role: admin}))
	r.want(404, ask{path: "/v1/sharing-policy?revision=2", role: admin})
	if got.Revision != 1 || got.DecidedBy != "0000000000000003" || got.Grants[0].Partner != "MLI" || got.Grants[0].Groups[0] != "identity" || got.Caveats[0].Withhold[0] != "photo" {
		t.Errorf("%+v", got)
	}

	e := r.entry(r.enrolled())
	path := "/v1/partners/MLI/entries/" + string(e.ID)
	if v := decode[client.PartnerPreview](t, r.want(200, ask{path: path, role: admin})); v.Shown || v.Code != "not_releasable" || !strings.Contains(v.Detail, "releasable_to") || len(v.Groups) != 6 {
		t.Errorf("%+v", v)
	}
	r.alter(string(e.ID), func(e *watchlist.Entry) { e.ReleasableTo = []watchlist.Country{"MLI"} })
	v := decode[client.PartnerPreview](t, r.want(200, ask{path: path, role: admin}))
	if !v.Shown || !v.Groups[1].Shown || v.Groups[5].Shown || v.Groups[5].Detail == "" || v.Entry.Id != string(e.ID) || v.Entry.Offence != "" {
		t.Errorf("%+v", v)
	}
	if seen := r.lastEvent().Entries; len(seen) != 1 || seen[0] != e.ID {
		t.Errorf("the history of the entry does not have who looked: %v", seen)
	}
	r.alter(string(e.ID), func(e *watchlist.Entry) { e.ExpiresAt = testNow.UnixMilli() })
	if v := decode[client.PartnerPreview](t, r.want(200, ask{path: path, role: admin})); v.Shown || v.Code != "expired" {
		t.Errorf("%+v", v)
	}
	r.want(404, ask{path: "/v1/partners/GMB/entries/" + string(e.ID), role: admin})
}

// TestDisclosures: the decision to show a partner more of an entry names it, the groups and
// the reason; what a partner disclosed stands beside its entry.
func TestDisclosures(t *testing.T) {
	t.Parallel()
	r, _ := newPartnerRig(t)
	r.shareWithMali("identity")
	id := r.enrolled(toMali)
	path := "/v1/partners/MLI/entries/" + id + "/disclosure"
	r.problem("invalid_request", ask{method: "POST", path: path, role: admin, body: map[string]any{"groups": []string{"case"}}})
	r.want(200, ask{method: "POST", path: path, role: admin, body: map[string]any{"groups": []string{"case", "photo"}, "reason": "confirmed at Kidira"}})
	put, ok := r.tap.commands[len(r.tap.commands)-1].Body.(command.Disclose)
	if !ok || put.To != "MLI" || string(put.Entry) != id || put.Groups != sharing.Case|sharing.Photo || put.End {
		t.Fatalf("%+v", put)
	}
	if e := r.lastEvent(); e.Kind != watchlist.AuditExport || e.Recipient != "MLI" || e.Reason != "confirmed at Kidira" || e.Changes[0] != "disclose=photo+case" || string(e.Entries[0]) != id {
		t.Errorf("event %+v", e)
	}
	plantEach(r, registry.Disclosures.Put, registry.Disclosure{To: "GMB", Entry: put.Entry, Groups: sharing.Case})
	if l := decode[client.PartnerDisclosureList](t, r.want(200, ask{path: "/v1/partners/MLI/disclosures", role: admin})); len(l.Items) != 1 || !slices.Contains(l.Items[0].Groups, "case") {
		t.Errorf("%+v", l)
	}

	e := r.entry(id)
	hidden := e.Clone()
	hidden.Facts = "seen before"
	hidden.Faces = []watchlist.Face{{ID: "0192f0c1-4444-7abc-8def-0123456789ab", Photo: r.storePhoto([]byte("jpeg"))}}
	plantEach(r, registry.DisclosedEntries.Put, registry.Disclosed{Entry: e.ID, Parts: []registry.DisclosedPart{
		disclose(hidden, sharing.Photo), disclose(hidden, sharing.Case),
	}})
	got := decode[client.Entry](t, r.want(200, ask{path: "/v1/entries/" + id, role: watchlist.RoleSupervisor}))
	if len(got.Disclosed) != 2 || got.Disclosed[1].Entry.Facts != "seen before" || got.Disclosed[1].Group != "case" || got.Facts != e.Facts {
		t.Errorf("%+v", got.Disclosed)
	}
	if b := r.want(200, ask{path: "/v1/entries/" + id + "/faces/" + got.Disclosed[0].Entry.Faces[0].Id + "/photo", role: watchlist.RoleSupervisor}).Body.String(); b != "jpeg" {
		t.Errorf("the photo that was disclosed: %q", b)
	}
}

// disclose returns a group of an entry as its owner discloses it.
func disclose(e *watchlist.Entry, group sharing.Groups) registry.DisclosedPart {
	salts := mustRead(feed.NewSalts(mustRead(feedserve.NewFeedID(testOwner, "MLI")), 1, feedtest.Secret("salts")))
	published := mustRead(feed.PublishEntry(salts, e, sharing.View{Groups: sharing.Core}, 1, 2))
	part := mustRead(published.Keep().Disclose(e, group))
	return registry.DisclosedPart{Group: group, Disclosure: mustRead(command.Marshal(part)), At: 2}
}
