package mrz

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"vigie/watchlist"
)

func TestProposals(t *testing.T) {
	for _, c := range []struct {
		name    string
		lines   []string
		repairs []string // field:from>to of the first proposal
		count   int      // 0 for none, -1 for one or more
	}{
		{"a clean zone", td3, nil, 0},
		{"one digit of the number", with(td3, 1, 5, "O"), []string{"document_number:O>0"}, -1},
		{"letters in both dates", with(with(td3, 1, 15, "O"), 1, 21, "I"), []string{"birth_date:O>0", "expiry_date:I>1"}, 1},
		{"a letter for the check digit", with(td3, 1, 9, "G"), []string{"document_number:G>6"}, -1},
		{"a digit in the name, all digits right", with(td3, 0, 5, "ER1"), []string{"name:1>I"}, 1},
		{"a digit in the nationality", with(td3, 1, 10, "UT0"), []string{"nationality:0>O"}, 1},
		{"a filler read as a letter", with(td3, 0, 30, "K"), []string{"name:K><"}, 1},
		{"optional data of a TD1", with(td1, 0, 20, "C"), []string{"personal_number:C><"}, 1},
		{"number and optional data", with(with(td3, 1, 3, "B"), 1, 30, "I"), []string{"document_number:8>B", "personal_number:I>1"}, -1},
		{"beyond repair", with(td3, 1, 0, "XXXXXX"), nil, 0},
	} {
		t.Run(c.name, func(t *testing.T) {
			before := slices.Clone(c.lines)
			got, err := Propose(c.lines, 2026)
			if err != nil {
				t.Fatal(err)
			}
			if !slices.Equal(before, c.lines) {
				t.Error("the lines read were changed")
			}
			switch {
			case c.count == 0 && len(got) == 0:
				return
			case c.count >= 0 && len(got) != c.count, c.count < 0 && len(got) == 0:
				t.Fatalf("%d proposals: %+v", len(got), got)
			}
			var repairs []string
			for _, r := range got[0].Repairs {
				repairs = append(repairs, r.Field+":"+r.From+">"+r.To)
				if r.Sole != (len(got) == 1) {
					t.Errorf("sole %v with %d proposals", r.Sole, len(got))
				}
			}
			if d := cmp.Diff(c.repairs, repairs); d != "" {
				t.Errorf("repairs (-want +got):\n%s", d)
			}
		})
	}
	if _, err := Propose([]string{"X"}, 2026); err == nil {
		t.Error("no error for what is no zone")
	}
}

// TestProposalsFindTheTruth: of zones with one or two characters misread in fields
// with a check digit, how many have the true zone among the proposals.
func TestProposalsFindTheTruth(t *testing.T) {
	r := rand.New(rand.NewPCG(5, 2026))
	for errors, least := range map[int]float64{1: 0.93, 2: 0.75} {
		found, all := 0, 0
		for range 400 {
			zone, err := Compose(TD3, Fields{
				Code: "P", Issuer: "SEN", Nationality: "SEN", Surname: "DIALLO", Given: "AWA", Number: pick(r, []string{"A0158826", "BZ2165507", "L898902C3"}),
				Birth: pick(r, []string{"840517", "901201"}), Expiry: "310808", Sex: "F",
			})
			if err != nil {
				t.Fatal(err)
			}
			bad := slices.Clone(zone)
			for range errors {
				pos := pick(r, []int{0, 1, 2, 3, 4, 5, 6, 7, 13, 14, 15, 16, 17, 18, 21, 22, 23, 24, 25, 26})
				if c := confusions[bad[1][pos]]; c != "" {
					bad[1] = bad[1][:pos] + c[:1] + bad[1][pos+1:]
				}
			}
			if bad[1] == zone[1] {
				continue
			}
			all++
			list, err := Propose(bad, 2026)
			if err != nil {
				t.Fatal(err)
			}
			if slices.ContainsFunc(list, func(p Proposal) bool { return slices.Equal(p.Lines, zone) }) {
				found++
			}
		}
		if share := float64(found) / float64(all); share < least || all < 100 {
			t.Errorf("%d misread: the truth is among the proposals of %d of %d zones", errors, found, all)
		}
	}
}

func TestUnassignedCodes(t *testing.T) {
	d, err := ParseAt(with(with(td3, 1, 10, "QQQ"), 0, 2, "S5N"), 2026)
	if err != nil {
		t.Fatal(err)
	}
	if d.Nationality != "" || d.NationalityPrinted != "QQQ" || d.Issuer != "" || d.IssuerPrinted != "S5N" {
		t.Errorf("nationality %q printed %q, issuer %q printed %q", d.Nationality, d.NationalityPrinted, d.Issuer, d.IssuerPrinted)
	}
	if diff := cmp.Diff([]string{WarningIssuer, WarningNationalityUnassigned}, d.Warnings); diff != "" {
		t.Error(diff)
	}
	for _, w := range d.Warnings {
		if a, ok := Advice(w); !ok || a.French == "" || a.English == "" || a.Portuguese == "" {
			t.Errorf("no advice on %s", w)
		}
	}
	var p watchlist.Probe
	if d.Probe(&p); p.Nationality != "" || p.Documents[0].Issuer != "" {
		t.Errorf("an unassigned code reached the probe: %+v", p)
	}
	d, err = ParseAt(with(td3, 1, 10, "XPO"), 2026)
	if d.Probe(&p); err != nil || d.Nationality != "XPO" || p.Nationality != "" {
		t.Errorf("the code of an organisation is the probe's nationality: %q, %v", p.Nationality, err)
	}
	d, err = ParseAt(with(td3, 1, 10, "5EN"), 2026)
	if err != nil || len(d.Repairs) != 1 || d.Repairs[0] != (Repair{FieldNationality, "/mrz/1", 10, "5", "S", true}) {
		t.Errorf("repairs %+v, %v", d.Repairs, err)
	}
}

func TestTransliterate(t *testing.T) {
	for in, want := range map[string]string{
		"N'Diaye": "NDIAYE", "N’Diaye": "NDIAYE", "Müller": "MUELLER", "Straße": "STRASSE", "Þór": "THOR", "Cissé": "CISSE",
		"Djaló": "DJALO", "Ndóye-Faye": "NDOYE-FAYE", "Ŋom": "NOM", "ñaŋ": "NAN", "Ɗawda": "DAWDA", "محمد": "MXHMD", "مُحَمَّد": "MXHMMD",
		"خديجة": "XKHDYJXTA", "": "", "Aïssatou Bâ": "AISSATOU BA", "Łódź": "LODZ", "Ångström": "AANGSTROEM",
	} {
		if got := Transliterate(in); got != want {
			t.Errorf("%q: %q, want %q", in, got, want)
		}
	}
	if got := NameField("OULD CHEIKH-ABDALLAHI", ""); got != "OULD<CHEIKH<ABDALLAHI" {
		t.Error(got)
	}
}

// TestArabicCutWithinALetter: a zone may end within the two or three letters that stand for
// an Arabic one.
func TestArabicCutWithinALetter(t *testing.T) {
	for given, want := range map[string]string{
		"MXHMD<ALXAEMYN<XSHYXKH": "محمد الأمين شيخ", "MXHMD<ALXAEMYN<XSHYXK": "محمد الأمين شي", "MXHMD<ALXAEMYN<XSHYX": "محمد الأمين شي",
		"MXHMD<ALXAEMYN<XS": "محمد الأمين", "MXHMD<ALXAEMYN<X": "محمد الأمين", "MXHMD<ALXAEMYN<MXH": "محمد الأمين مح",
	} {
		field := "ALRXHMN<"
		for len(field)+1+len(given) < 39 {
			field = "B" + field
		}
		var d Document
		d.readName(field + "<" + given)
		names := d.Names()
		last := names[len(names)-1]
		if !d.Truncated || last.Script != watchlist.ScriptArabic || !strings.HasSuffix(last.Full, " "+want) {
			t.Errorf("%s: %+v", given, names)
		}
	}
}

// TestFromArabic: names that the table printed from Arabic script are turned back,
// Latin ones are left alone.
func TestFromArabic(t *testing.T) {
	for _, s := range []string{"محمد ديالو", "خديجة", "شيخ با", "فاطمة سي", "عبد الرحمن", "كوني مامادو"} {
		printed := Transliterate(s)
		if got := fromArabic(printed); got != s {
			t.Errorf("%s printed as %s: %q", s, printed, got)
		}
	}
	for _, s := range []string{"DIALLO MAMADOU", "NDIAYE AWA", "FALL FATMATA", "BA", "CISSE", "OULD CHEIKH", "ROXAYA SECK", "MAXTAAR", "MBYE", "", "JAWARA", "XYZ"} {
		if got := fromArabic(s); got != "" {
			t.Errorf("%q is taken for Arabic: %q", s, got)
		}
	}
	zone, err := Compose(TD3, Fields{Code: "P", Issuer: "MRT", Nationality: "MRT", Surname: "ديالو", Given: "محمد", Number: "A1", Birth: "840517", Expiry: "310808", Sex: "M"})
	if err != nil {
		t.Fatal(err)
	}
	d, err := ParseAt(zone, 2026)
	if n := d.Names(); err != nil || len(n) != 2 || n[0].Full != "DYALW MXHMD" || n[1].Full != "ديالو محمد" || n[1].Script != watchlist.ScriptArabic {
		t.Errorf("names %+v, %v", n, err)
	}
}

// TestPartedNames: a very long word is also searched as two words with a misread
// filler between them.
func TestPartedNames(t *testing.T) {
	for field, want := range map[string][]string{
		"JANEH<<ISAAC<ALASANKANSUMANA": {"JANEH ISAAC ALASANKANSUMANA", "JANEH ISAAC ALASAN ANSUMANA"},
		"DIALLO<<SOULEYMANE":           {"DIALLO SOULEYMANE"},
	} {
		d, err := Parse(with(td3, 0, 5, field+strings.Repeat("<", 39-len(field))))
		if err != nil {
			t.Fatal(err)
		}
		var got []string
		for _, n := range d.Names() {
			got = append(got, n.Full)
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("%s (-want +got):\n%s", field, diff)
		}
	}
}

// TestComposeRoundTrip: what is composed reads as it was, in every format.
func TestComposeRoundTrip(t *testing.T) {
	for f, l := range layouts {
		in := Fields{Code: "I", Issuer: "SEN", Nationality: "GMB", Surname: "N'Diaye", Given: "Awa Marie", Number: "A12345", Birth: "840517", Expiry: "310808", Sex: "F"}
		switch f {
		case TD3:
			in.Code = "P"
		case MRVA, MRVB:
			in.Code = "V"
		}
		if l.longNumber {
			in.Number = "A12345678901"
		}
		zone, err := Compose(f, in)
		if err != nil {
			t.Fatal(f, err)
		}
		d, err := ParseAt(zone, 2026)
		if err != nil || len(d.Wrong())+len(d.Warnings)+len(d.Repairs) > 0 {
			t.Fatalf("%s: %q: %v, %+v", f, zone, err, d)
		}
		if d.Format != f || d.Surname != "NDIAYE" || d.Given != "AWA MARIE" || d.Number != in.Number || d.Issuer != "SEN" || d.Nationality != "GMB" || d.Birth.From.String() != "1984-05-17" {
			t.Errorf("%s: %+v", f, d)
		}
	}
	for _, bad := range []Fields{{}, {Birth: "840517", Expiry: "310808", Sex: "F", Issuer: "é"}, {Birth: "840517", Expiry: "310808", Sex: "F", Number: strings.Repeat("A", 30)}} {
		if _, err := Compose(TD1, bad); err == nil {
			t.Errorf("composed %+v", bad)
		}
	}
	if _, err := Compose("TD9", Fields{}); err == nil {
		t.Error("composed an unknown format")
	}
}

func FuzzPropose(f *testing.F) {
	for _, l := range [][]string{td3, td2, td1, mrva, mrvb, long1, long2} {
		f.Add(strings.Join(l, "\n"), 3, "O")
	}
	f.Fuzz(func(t *testing.T, s string, pos int, to string) {
		lines := strings.Split(s, "\n")
		if i := len(lines) - 1; len(to) == 1 && pos >= 0 && pos < len(lines[i]) {
			lines[i] = lines[i][:pos] + to + lines[i][pos+1:]
		}
		list, err := Propose(lines, 2026)
		if err != nil {
			return
		}
		clean, _, err := restore(lines)
		if err != nil || len(list) > MaxProposals {
			t.Fatalf("%d proposals, %v", len(list), err)
		}
		for _, p := range list {
			d, err := ParseAt(p.Lines, 2026)
			if err != nil || len(d.Wrong()) > 0 || len(p.Repairs) == 0 {
				t.Fatalf("a proposal does not hold: %v, %+v", err, d.Wrong())
			}
			back := p.Lines
			for _, r := range p.Repairs {
				r.From, r.To = r.To, r.From
				back = applied(back, r)
			}
			if !slices.Equal(back, clean) {
				t.Fatal("the repairs are not what differs")
			}
		}
	})
}
