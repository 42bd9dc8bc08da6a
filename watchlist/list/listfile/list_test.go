package listfile

import (
	"fmt"
	"maps"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"vigie/watchlist"
	"vigie/watchlist/cell"
	"vigie/watchlist/roster"
)

// withCase returns options that supply all required fields, with changes as pairs of key and value.
func withCase(changes ...string) Options {
	set := map[string]string{
		"category": "passeur", "action": "locate", "legal_basis": "mandat", "offence": "trafic", "case_reference": "D-0",
		"expires_at": "31/12/2029",
	}
	for i := 0; i < len(changes); i += 2 {
		set[changes[i]] = changes[i+1]
	}
	maps.DeleteFunc(set, func(_, value string) bool { return value == "" })
	return Options{Options: roster.Options{Today: now}, Set: set}
}

func readEntries(t *testing.T, file string, opt Options) *List {
	t.Helper()
	list, err := ReadEntries([]byte(file), opt)
	if err != nil {
		t.Fatal(err)
	}
	return list
}

func showCodes(problems []Problem) string {
	var out []string
	for _, p := range problems {
		out = append(out, fmt.Sprint(p.Line, " ", p.Code))
	}
	return strings.Join(out, ", ")
}

func TestSetSuppliesOnlyWhatALineLacks(t *testing.T) {
	list := readEntries(t, "Dossier;Nom;Prénom;Né le;Lieu de naissance;Passeport;Conduite à tenir;Danger;Situation\n"+
		"D-1;SOW;Awa;;Podor;A0123456;Interpeller;armée, récidiviste;mariée\n;BA;Omar;1984;Matam;;;non;célibataire\n",
		withCase("issuer", "Sénégal", "releasable_to", "GMB, Mali"))
	end := time.Date(2029, 12, 31, 23, 59, 59, 0, time.UTC).UnixMilli()
	want := watchlist.Entry{
		Category: "smuggler", Action: "arrest", Status: "active", LegalBasis: "mandat", Offence: "trafic", CaseReference: "D-1",
		Names:     []watchlist.Name{{Kind: "primary", Full: "Awa SOW", Surname: "SOW", Given: "Awa"}},
		Documents: []watchlist.Document{{Type: "passport", Number: "A0123456", Issuer: "SEN"}},
		Facts:     "Lieu de naissance : Podor\nSituation : mariée\nConduite à tenir : Interpeller",
		Warnings:  []watchlist.SafetyWarning{"armed"}, Caveats: []string{"Danger: récidiviste"},
		Issued: now.UnixMilli(), ReviewBy: now.AddDate(1, 0, 0).UnixMilli(), ExpiresAt: end, ReleasableTo: []watchlist.Country{
			"GMB",
			"MLI",
		},
	}
	if len(list.Records) != 2 {
		t.Fatal(list.Problems)
	}
	if d := cmp.Diff(want, list.Records[0].Entry); d != "" {
		t.Error(d)
	}
	if e := list.Records[1].Entry; e.Action != "locate" || e.CaseReference != "D-0" || e.Facts != "Situation : célibataire" ||
		list.Columns[8].Field != roster.Unused {
		t.Errorf("%+v, columns %v", e, list.Columns)
	}
}

func TestQuestionsAndBadSettings(t *testing.T) {
	const file = "Nom;Prénom;Motif\nSOW;Awa;trafic\n"
	list := readEntries(t, file, withCase("offence", "", "action", "", "expires_at", ""))
	if list.Question == nil || fmt.Sprint(list.Missing) != "[action expires_at]" || len(list.Records) > 0 {
		t.Errorf("%v %v", list.Question, list.Missing)
	}
	for want, opt := range map[string]Options{
		"colour: this field can't be set":        withCase("colour", "red"),
		"category: this is not known as a":       withCase("category", "migrant"),
		"expires_at: day and month can be read":  withCase("expires_at", "03/04/2029"),
		"expires_at: this day has passed":        withCase("expires_at", "2020-01-01"),
		"releasable_to: this may mean NER or NG": withCase("releasable_to", "NIG"),
	} {
		if _, err := ReadEntries([]byte(file), opt); !strings.HasPrefix(fmt.Sprint(err), want) {
			t.Errorf("got %v, want %s", err, want)
		}
	}
}

func TestRowsThatMustNotBeListed(t *testing.T) {
	list := readEntries(t, "Nom;Prénom;Né le;CNI;Qualité;Statut\nSOW;Awa;17/03/1984;1751198400001;convoyeuse;\nBA;Omar;1984;;migrant;\n"+
		"SY;Ali;1985;;chef;arrêté le 3 mai\nKA;Demba;1986;1 751 1984 00001;passeur;\nSOW;Awa;17/03/1984;1751198400777;passeur;\n",
		withCase())
	if got := showCodes(list.Problems); got != "3 never_listed, 4 no_longer_wanted, 5 duplicate_line" || list.Lines != 5 {
		t.Error(got)
	}
	if got := showCodes(list.Warnings); got != "6 likely_duplicate_line" {
		t.Error(got)
	}
}

func TestRejectedRowsCanBeImportedAgain(t *testing.T) {
	list := readEntries(t, "Nom;Prénom;Né le;Nationalité\nSOW;Awa;03/17/1984;SEN\n=BA;Omar;03/04/1984;NIG\n", withCase())
	workbook, err := list.RejectedRows(list.Problems)
	if err != nil {
		t.Fatal(err)
	}
	opt := withCase()
	opt.Values = map[string]string{"NIG": "Niger"}
	again := readEntries(t, string(workbook), opt)
	if len(again.Records) != 1 || !strings.Contains(again.rows[0].Cells[5], "Nationalité: this may mean NER or NGA") {
		t.Fatalf("%v, %v", again.Problems, again.rows)
	}
	// The first file showed that the month comes first; the rejected row alone would not.
	if e := again.Records[0].Entry; e.Births[0].From.String() != "1984-03-04" || e.Names[0].Surname != "=BA" ||
		e.Nationalities[0] != "NER" {
		t.Errorf("%+v", e)
	}
}

func TestPhotosAreFound(t *testing.T) {
	index := NewPhotoIndex([]string{
		"export/IMG_0042.JPG", "export/Fode\u0301.jpg", "export/7/photo.jpg", "export/a/twice.png", "export/b/twice.png", "export/D-3.jfif",
		"__MACOSX/._IMG_0042.JPG", "export/Thumbs.db",
	})
	for want, names := range map[string]string{
		"export/IMG_0042.JPG":   `img_0042.jpg|IMG_0042|C:\Users\bureau\Photos\IMG_0042.JPG|IMG_0042.jpeg|../IMG_0042.JPG`,
		"export/Fode\u0301.jpg": "Fodé.jpg",
		"export/7/photo.jpg":    `7\photo.jpg|photo.jpg`,
		"export/b/twice.png":    "B/twice",
		"photo_missing":         "12/photo.jpg|Fode.jpg|Thumbs.db",
		"photo_ambiguous":       "twice.png",
	} {
		for name := range strings.SplitSeq(names, "|") {
			got, err := index.Find(name)
			if err != nil {
				got = err.Code
			}
			if got != want {
				t.Errorf("%s: got %s, want %s", name, got, want)
			}
		}
	}
	opt := withCase()
	opt.Photos = index
	list := readEntries(t, "Dossier;Nom;Photo\nD-1;Awa SOW;x/img_0042\nD-2;Omar BA;y/img_0042\nD-3;Ali SY;\nD-4;Demba KA;non\n", opt)
	if showCodes(list.Problems) != "2 photo_ambiguous, 3 photo_ambiguous" || showCodes(list.Warnings) != "0 photos_unused" {
		t.Errorf("%v, %v", list.Problems, list.Warnings)
	}
	if got := fmt.Sprint(list.Records[0].Photos, list.Records[1].Photos); got != "[export/D-3.jfif] []" {
		t.Error(got)
	}
}

func TestReportsInFrench(t *testing.T) {
	opt := Options{Options: roster.Options{Today: now}, Set: map[string]string{"issuer": "SEN", "reference": "PV 1"}}
	list, err := ReadReports([]byte("Type;Numéro;État;Déclaré le;Remarques\nPasseport;PP "+
		"A0123456;Volé;03/04/2026;vu\nCNI;inconnu;Perdue;2026;\n"),
		opt, now.AddDate(10, 0, 0))
	if err != nil || len(list.Reports) != 1 || showCodes(list.Problems) != "3 row_unidentified" {
		t.Fatalf("%v, %+v", err, list)
	}
	d := list.Reports[0].Document
	if got := fmt.Sprint(d.Type, " ", d.Number, " ", d.Issuer, " ", d.Status, " ", d.Reported); got != "passport A0123456 SEN stolen "+
		"2026-04-03" {
		t.Error(got)
	}
}

func TestNormaliseJSON(t *testing.T) {
	dates := cell.Dates{Today: now}
	got, err := NormaliseJSON([]byte(`{"expires_at":"2028-12-26","issued":"2026-01-02T03:04:05Z","sex":"Femme","nationalities":["sn"],`+
		`"births":[{"date":"vers 1980"}],"documents":[{"issuer":"Mali","expiry":"17/05/31"}],"facts":null}`), dates)
	want := `{"births":[{"date":"1978","to":"1982"}],"documents":[{"expiry":"2031-05-17","issuer":"MLI"}],` +
		`"expires_at":"2028-12-26T23:59:59Z","facts":null,"issued":"2026-01-02T03:04:05Z","nationalities":["SEN"],"sex":"F"}`
	if err != nil || string(got) != want {
		t.Errorf("%s, %v", got, err)
	}
	if _, err := NormaliseJSON([]byte(`{"births":[{"date":"hier"}]}`), dates); !strings.HasPrefix(fmt.Sprint(err), "/births/0/date: "+
		"this is not") {
		t.Error(err)
	}
}

// FuzzReadEntries checks that every line is either good or has a problem.
func FuzzReadEntries(f *testing.F) {
	f.Add("Nom;Prénom;Né le;Photo;Statut\nSOW;Awa dit X;vers 1980;a.jpg;actif\n")
	f.Add(line)
	f.Fuzz(func(t *testing.T, file string) {
		list, err := ReadEntries([]byte(file), withCase())
		if err != nil {
			return
		}
		refused := map[int]bool{}
		for _, p := range list.Problems {
			refused[p.Line] = true
		}
		if len(list.Records)+len(refused) != list.Lines {
			t.Errorf("%d lines, %d good, %d refused", list.Lines, len(list.Records), len(refused))
		}
	})
}
