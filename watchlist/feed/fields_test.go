package feed_test

import (
	"reflect"
	"slices"
	"testing"

	"vigie/watchlist"
	"vigie/watchlist/feed"
	"vigie/watchlist/sharing"
)

// fullEntry is an entry without an empty field.
func fullEntry() *watchlist.Entry {
	e := person(1)
	e.Sex, e.Nationalities = watchlist.SexMale, []watchlist.Country{"SEN"}
	e.Parents, e.Contact = watchlist.Parents{Father: "Specimen Père", Mother: "Specimen Mère"}, "DPAF, 800 00 00"
	e.Warnings = []watchlist.SafetyWarning{watchlist.WarningArmed}
	e.AlertOverride = &watchlist.AlertOverride{Reason: "warrant", ProposedBy: "u1", ProposedAt: 1, ApprovedBy: "u2", ApprovedAt: 2}
	e.Assessments, e.Caveats, e.Specimen, e.WithdrawnReason = "an opinion", []string{"police use"}, true, "found"
	e.CreatedAt, e.UpdatedAt, e.Creation = testTime, testTime, &watchlist.Creation{}
	e.Extensions, e.Distinct = []watchlist.Extension{{}}, []watchlist.Distinction{{}}
	e.Source = watchlist.Source{Format: "un", ID: "XXi.001"}
	e.Objects = []watchlist.Object{{Kind: watchlist.ObjectBoat, Value: "Specimen"}}
	e.Person = person(2).ID
	e.End.Kind = watchlist.EndLifted
	e.References, e.Marks = []string{"W-1"}, "a scar"
	e.Corrected = watchlist.Corrected{From: 1, Revision: 1}
	return e
}

// TestEveryEntryFieldHasItsPlace: a field of an entry goes to partners and to other services with
// one group, or is named here as staying home. A new field fails this test until it is placed.
func TestEveryEntryFieldHasItsPlace(t *testing.T) {
	const home = sharing.Groups(0)
	type place struct{ abroad, services sharing.Groups }
	places := map[string]place{
		"ReleasableTo": {home, sharing.Case}, "WithdrawnReason": {home, sharing.Case}, "Extensions": {home, sharing.Case},
		"Distinct": {home, sharing.Case}, "AlertOverride": {home, sharing.Case}, "Creation": {home, home},
		"Source": {home, sharing.Case}, "References": {home, home}, "Corrected": {sharing.Core, home},
		"End": {home, sharing.Case}, // No body has it. It goes abroad in revocation sets.
	}
	for group, fields := range map[sharing.Groups][]string{
		sharing.Core: {
			"ID", "Origin", "Category", "Action", "Status", "Revision", "Issued", "ReviewBy", "ExpiresAt", "Caveats", "Specimen",
			"CreatedAt", "UpdatedAt", "Warnings", "Contact", "Person",
		},
		sharing.Identity:  {"Names", "Births", "Sex", "Nationalities", "Parents", "Description"},
		sharing.Templates: {"Faces"},
		sharing.Documents: {"Documents"},
		sharing.Objects:   {"Objects"},
		sharing.Case:      {"Facts", "Assessments", "LegalBasis", "Offence", "CaseReference"},
	} {
		for _, name := range fields {
			places[name] = place{group, group}
		}
	}
	e := fullEntry()
	field := func(e *watchlist.Entry, name string) reflect.Value {
		return reflect.ValueOf(e).Elem().FieldByName(name)
	}
	for _, group := range []sharing.Groups{
		sharing.Core, sharing.Identity, sharing.Templates, sharing.Documents, sharing.Case, sharing.Objects,
	} {
		shown := sharing.Core | group
		abroad, err := feed.CopyOf(e, shown)
		must(t, err)
		part := sharing.Part(e, shown)
		for f := range reflect.TypeFor[watchlist.Entry]().Fields() {
			p, placed := places[f.Name]
			whole := field(e, f.Name)
			if !placed || whole.IsZero() {
				t.Fatalf("Entry.%s: give it a place in this test, and a value in fullEntry", f.Name)
			}
			check := func(who string, got reflect.Value, in sharing.Groups) {
				switch {
				case in&shown == 0 && !got.IsZero():
					t.Errorf("%s sees %s in %s", who, f.Name, shown)
				case in&shown != 0 && got.IsZero():
					t.Errorf("%s lacks %s in %s", who, f.Name, shown)
				case in&shown != 0 && f.Name != "Faces" && !reflect.DeepEqual(got.Interface(), whole.Interface()): // faces are renamed
					t.Errorf("%s sees another %s in %s", who, f.Name, shown)
				}
			}
			check("a partner", field(abroad, f.Name), p.abroad)
			check("a service", field(part, f.Name), p.services)
		}
	}
}

// TestOverrideStaysInTheCountry: an approved override reaches an own post that reads it, without
// reason or accounts. It reaches no partner, and a proposal reaches nobody.
func TestOverrideStaysInTheCountry(t *testing.T) {
	const toPost = feed.ID("SEN/post/kidira/0123456789abcdef")
	post, partner := sharing.Recipient{Kind: sharing.Post, Country: "SEN"}, sharing.Recipient{Kind: sharing.Partner, Country: "MLI"}
	policy := &sharing.Policy{Owner: "SEN", Grants: []sharing.Grant{{To: partner, Groups: sharing.All}}}
	for name, c := range map[string]struct {
		id         feed.ID
		to         sharing.Recipient
		version    uint8
		approvedAt int64
		want       *watchlist.AlertOverride
	}{
		"a post":        {toPost, post, feed.BodiesV2, 2, &watchlist.AlertOverride{ApprovedAt: 2}},
		"a proposal":    {toPost, post, feed.BodiesV2, 0, nil},
		"an older post": {toPost, post, feed.BodiesV1, 2, nil},
		"a partner":     {testFeed, partner, feed.BodiesV2, 2, nil},
	} {
		e := person(1)
		e.AlertOverride = &watchlist.AlertOverride{Reason: "warrant", ProposedBy: "u1", ApprovedAt: c.approvedAt}
		salts, err := feed.NewSalts(c.id, 1, make([]byte, feed.SecretSize))
		must(t, err)
		published, ok, err := feed.NewPublisher(c.to, salts).WithBodies(c.version).Entry(policy, e, nil, false, 1, testTime)
		if err != nil || !ok {
			t.Fatalf("%s: published %v, %v", name, ok, err)
		}
		served, err := published.Keep().Item(e, nil)
		must(t, err)
		got, err := feed.Ratchet{Feed: c.id}.OpenItem(served)
		if err != nil || !slices.Equal(got.Hash, published.Hash) {
			t.Fatalf("%s: what is served is not what was published: %v", name, err)
		}
		if !reflect.DeepEqual(got.Entry.AlertOverride, c.want) {
			t.Errorf("%s has the override %+v", name, got.Entry.AlertOverride)
		}
	}
}
