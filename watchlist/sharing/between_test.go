package sharing_test

import (
	"reflect"
	"strings"
	"testing"

	"vigie/watchlist"
	"vigie/watchlist/sharing"
)

func service(name string) sharing.Recipient {
	return sharing.Recipient{Kind: sharing.Authority, Country: "SEN", Authority: name}
}

// TestBetweenServices: all services of a country see everything, until a rule names two.
func TestBetweenServices(t *testing.T) {
	p := &sharing.Policy{
		Format: sharing.Format, Owner: "SEN",
		Grants: []sharing.Grant{
			{To: sharing.Recipient{Kind: sharing.Partner, Country: "MLI"}, Groups: sharing.All},
			{To: service("Douanes"), Of: "CENTIF", Groups: sharing.Core},
			{To: service("Gendarmerie"), Of: "CENTIF"},
			{To: service("Justice"), Of: "CENTIF", Categories: []watchlist.Category{watchlist.CategoryTrafficker}, Groups: sharing.Identity, Reports: true},
		},
		Caveats: []sharing.CaveatRule{
			{Caveat: "informant", Withhold: sharing.Identity},
			{Caveat: "sealed", Kinds: []sharing.Kind{sharing.Authority}, Withhold: sharing.Case},
		},
	}
	if err := p.Validate(); err != nil {
		t.Fatal(err)
	}
	of := func(authority string, mod func(*watchlist.Entry)) *watchlist.Entry {
		return entry(func(e *watchlist.Entry) {
			e.Origin.Authority = authority
			if mod != nil {
				mod(e)
			}
		})
	}
	draft := func(e *watchlist.Entry) { e.Status = watchlist.StatusDraft }
	for name, c := range map[string]struct {
		to   string
		e    *watchlist.Entry
		want sharing.Groups
		why  sharing.Code
	}{
		"no rule":                     {"Police", of("CENTIF", nil), sharing.All, sharing.CodeNoRule},
		"no rule, a draft":            {"Police", of("CENTIF", draft), sharing.All, sharing.CodeNoRule},
		"a rule about another's":      {"Douanes", of("Police", nil), sharing.All, sharing.CodeNoRule},
		"whom to call":                {" douanes", of("centif", nil), sharing.Core, sharing.CodeGranted},
		"a draft under a rule":        {"Douanes", of("CENTIF", draft), 0, sharing.CodeRecord},
		"nothing":                     {"Gendarmerie", of("CENTIF", nil), 0, sharing.CodeRecord},
		"another category":            {"Justice", of("CENTIF", nil), 0, sharing.CodeRecord},
		"the category":                {"Justice", of("CENTIF", func(e *watchlist.Entry) { e.Category = watchlist.CategoryTrafficker }), sharing.Core | sharing.Identity, sharing.CodeWithCore},
		"the owner, whatever is said": {"CENTIF", of("CENTIF", func(e *watchlist.Entry) { e.Caveats = []string{"sealed"} }), sharing.All, sharing.CodeOwner},
		"a partner's entry":           {"Douanes", of("CENTIF", func(e *watchlist.Entry) { e.Origin.Country = "MLI" }), sharing.All, sharing.CodeNoRule},
		"a caveat for partners":       {"Police", of("CENTIF", func(e *watchlist.Entry) { e.Caveats = []string{"informant"} }), sharing.All, sharing.CodeNoRule},
		"a caveat for services":       {"Police", of("CENTIF", func(e *watchlist.Entry) { e.Caveats = []string{"Sealed"} }), sharing.All &^ sharing.Case, sharing.CodeNoRule},
	} {
		for which, pol := range map[string]*sharing.Policy{"whole": p, "between": p.Between()} {
			v := sharing.Decide(pol, service(c.to), c.e)
			if v.Groups != c.want || v.Lines[0].Code != c.why || (v.Code == "") != (c.want != 0) {
				t.Errorf("%s, %s: %v %q %q, want %v %q", name, which, v.Groups, v.Code, v.Lines[0].Code, c.want, c.why)
			}
		}
	}
	report := &watchlist.ReportedDocument{Origin: watchlist.Origin{Country: "SEN", Authority: "CENTIF"}}
	for to, want := range map[string]bool{"Police": true, "Douanes": false, "Justice": true, "CENTIF": true} {
		if v := sharing.DecideReport(p, service(to), report); v.Shared() != want {
			t.Errorf("reported documents for %s: %v", to, v.Groups)
		}
	}
	if (&sharing.Policy{Owner: "SEN", Grants: p.Grants[:1], Caveats: p.Caveats[:1]}).Between() != nil {
		t.Error("rules for partners stand between services")
	}
}

// TestPartHasNothingElse fills every field of an entry and looks at what each group shows:
// a field that is added later must be given a group before it shows at all.
func TestPartHasNothingElse(t *testing.T) {
	groups := map[string]sharing.Groups{
		"Names": sharing.Identity, "Births": sharing.Identity, "Sex": sharing.Identity, "Nationalities": sharing.Identity,
		"Parents": sharing.Identity, "Description": sharing.Identity,
		"Documents": sharing.Documents, "Faces": sharing.Templates | sharing.Photo,
	}
	for _, f := range strings.Fields(`ID Origin Category Action Status Revision Issued ReviewBy ExpiresAt Caveats Specimen
		CreatedAt UpdatedAt Warnings Contact Person`) {
		groups[f] = sharing.All
	}
	for _, f := range strings.Fields(`Facts Assessments LegalBasis Offence CaseReference ReleasableTo WithdrawnReason
		Extensions Distinct AlertOverride Source End`) {
		groups[f] = sharing.Case
	}
	e := &watchlist.Entry{}
	v := reflect.ValueOf(e).Elem()
	for i := range v.NumField() {
		switch f := v.Field(i); f.Kind() {
		case reflect.String:
			f.SetString("x")
		case reflect.Int64:
			f.SetInt(1)
		case reflect.Uint64:
			f.SetUint(1)
		case reflect.Bool:
			f.SetBool(true)
		case reflect.Slice:
			f.Set(reflect.MakeSlice(f.Type(), 1, 1))
		case reflect.Pointer:
			f.Set(reflect.New(f.Type().Elem()))
		case reflect.Struct:
			if first := f.Field(0); first.CanUint() {
				first.SetUint(1)
			} else {
				first.SetString("SEN")
			}
		default:
			t.Fatalf("field of kind %v", f.Kind())
		}
	}
	e.Faces[0] = watchlist.Face{ID: "f", Template: []byte{1}, Photo: "p"}
	for _, g := range sharing.Each() {
		part := reflect.ValueOf(sharing.Part(e, g)).Elem()
		for i := range part.NumField() {
			name := part.Type().Field(i).Name
			if shown := !part.Field(i).IsZero(); shown != (groups[name]&g != 0) {
				t.Errorf("group %v: %s is shown: %v", g, name, shown)
			}
		}
	}
	if f := sharing.Part(e, sharing.Photo).Faces[0]; f.Template != nil || f.Photo != "p" {
		t.Error("the photo brings the template along")
	}
	if f := sharing.Part(e, sharing.Templates).Faces[0]; f.Template == nil || f.Photo != "" {
		t.Error("the template brings the photo along")
	}
	if e.Faces[0].Template == nil || sharing.Part(e, sharing.Whole) != e {
		t.Error("the entry itself was changed, or copied for nothing")
	}
}
