package listfile

import (
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"vigie/internal/testkit"
	"vigie/watchlist"
	"vigie/watchlist/list/exportfile"
)

// makeClerksEntry returns an entry whose dates can be read either way, and whose texts look like numbers and formulas.
func makeClerksEntry(n int) *watchlist.Entry {
	e := makePlainEntry(n)
	e.Names = append(e.Names, watchlist.Name{Kind: "alias", Full: "Mère Awa"})
	e.Births[0].From = watchlist.PartialDate{Year: 1984, Month: 4, Day: 3}
	e.Documents[0].Number, e.Documents[0].Expiry = fmt.Sprint("00175119840001234", n), watchlist.PartialDate{Year: 2031, Month: 5}
	e.Offence, e.CaseReference, e.Nationalities = "Faux", "12/2026", []watchlist.Country{"SEN", "GIN"}
	return e
}

func TestTheClerksSheetHasWordsAndRealDates(t *testing.T) {
	file := exportAs(t, exportfile.Options{Format: "xlsx", ClerkSheet: "fr"}, false, makeClerksEntry(1))
	book, err := excelize.OpenReader(strings.NewReader(file))
	if err != nil {
		t.Fatal(err)
	}
	name := book.GetSheetName(0)
	shown, _ := book.GetRows(name)
	stored, _ := book.GetRows(name, excelize.Options{RawCellValue: true})
	for header, want := range map[string]string{
		"Nom complet": "Awa SOW", "Alias 1": "Mère Awa", "Date de naissance": "03/04/1984", "Nationalité": "Sénégal",
		"Type de document": "Passeport", "Numéro du document": "001751198400012341", "Expiration du document": "05/2031",
		"Catégorie": "Passeur présumé", "Consigne": "Localiser", "Base légale": "=mandat", "Nationalité 2": "Guinée",
	} {
		if at := slices.Index(shown[0], header); at < 0 || shown[1][at] != want {
			t.Errorf("%s is not %q: %q", header, want, shown)
		}
	}
	if birth := stored[1][slices.Index(shown[0], "Date de naissance")]; birth != "30775" {
		t.Errorf("the birth is stored as %q", birth)
	}
	if panes, _ := book.GetPanes(name); !panes.Freeze || panes.YSplit != 1 {
		t.Errorf("the header is not frozen: %+v", panes)
	}
}

func TestLongListsShareACellOfTheClerksSheet(t *testing.T) {
	e := makeClerksEntry(1)
	for n := len(e.Names); n < watchlist.MaxNames; n++ {
		e.Names = append(e.Names, watchlist.Name{Kind: "weak", Full: fmt.Sprint("Awa | ", n), Surname: "SOW", Given: "Awa", Script: "Latn"})
	}
	file := exportAs(t, exportfile.Options{Format: "xlsx", ClerkSheet: "en"}, false, e)
	checkReturned(t, readEntries(t, file, withoutSettings()), []*watchlist.Entry{e}, false)
}

func TestChangedClerksSheets(t *testing.T) {
	for _, c := range []struct {
		changes []string
		want    string
	}{
		{[]string{"1984-04-03", "03/04/1984", "2003-02-01", "01/02/2003"}, ""},
		{[]string{"1984-04-03", "4/3/84", "2003-02-01", "2/1/03"}, ""},
		{[]string{"Passeur présumé", "passeur", "Guinée", "guinéenne", "Nom complet", "FULL NAME"}, ""},
		{[]string{"1984-04-03", "1984-03-04", "2003-02-01", "2003-01-02"}, "line 2: Date témoin (ne pas modifier): this is no longer"},
		{[]string{"1984-04-03", "03/04/1984"}, "line 2: Date de naissance: day and month can be read either way"},
		{[]string{"Localiser", "Plus tard"}, "line 2: Consigne: this is not known as an action"},
		{[]string{"Mère Awa", "\"Mère Awa\nMami\""}, "line 2: Alias 1: a cell holds two lines"},
		{[]string{"Alias 1", "Surnom"}, "a column of the export was deleted or renamed"},
		{[]string{"Faits établis", "Notes"}, "Faits établis: the export has lost this column"},
		{[]string{"Alias 2", "Alias 1"}, "Alias 1: two columns have this header"},
	} {
		e := makeClerksEntry(1)
		file := strings.NewReplacer(c.changes...).Replace(exportAs(t, exportfile.Options{Format: "csv", ClerkSheet: "fr"}, false, e))
		list, err := ReadEntries([]byte(file), withoutSettings())
		if err == nil && c.want == "" {
			checkReturned(t, list, []*watchlist.Entry{e}, false)
			continue
		} else if err == nil {
			err = Problems(list.Problems)
		}
		if c.want == "" || !strings.HasPrefix(err.Error(), c.want) {
			t.Errorf("%q: got %v, want %s", c.changes, err, c.want)
		}
	}
}

func TestANameThatLostLettersInTheClerksSheetIsAQuestion(t *testing.T) {
	e := makePlainEntry(1)
	e.Names[0].Full = "Awa ƁALDE"
	file := exportAs(t, exportfile.Options{Format: "csv", ClerkSheet: "en"}, false, e)
	list := readEntries(t, strings.NewReplacer("\ufeff", "", "Ɓ", "?").Replace(file), withoutSettings())
	if len(list.Records) > 0 || !strings.Contains(Problems(list.Problems).Error(), "lost letters") {
		t.Errorf("the name is taken: %v", list.Problems)
	}
}

func TestAnObjectWithoutItsOwnerComesBackAndIsNoNewRow(t *testing.T) {
	e := makePlainEntry(1)
	e.Names, e.Births, e.Documents, e.Objects = nil, nil, nil, []watchlist.Object{{Kind: "vehicle", Value: "DK 4821 AB"}}
	file := exportAs(t, exportfile.Options{Format: "csv", ClerkSheet: "en"}, false, e)
	checkReturned(t, readEntries(t, file, withoutSettings()), []*watchlist.Entry{e}, false)
	added := readEntries(t, strings.Replace(file, string(e.ID)+",3,", ",,", 1), withoutSettings())
	if len(added.Records) > 0 || !strings.Contains(Problems(added.Problems).Error(), "needs a name") {
		t.Errorf("a row without a name is listed: %v", added.Problems)
	}
}

// TestLibreOfficeChangesNothing opens the clerk's sheet in LibreOffice, set to each language, and saves it in each way.
func TestLibreOfficeChangesNothing(t *testing.T) {
	testkit.MarkSize(t, testkit.Large)
	maker := entryMaker{rand.New(rand.NewPCG(7, 0))}
	awkward := []*watchlist.Entry{makeClerksEntry(100)}
	for n := range 40 {
		awkward = append(awkward, maker.drawEntry(n))
	}
	// Only the plain list has the letters of Windows-1252 alone, and no date that shows the order of day and month.
	lists := map[string][]*watchlist.Entry{"awkward": awkward, "plain": {makeClerksEntry(1), makeClerksEntry(2)}}
	for _, l := range []struct{ language, locale, separator, localeID string }{
		{"fr", "fr-FR", "59", "1036"}, {"en", "en-US", "44", "1033"}, {"pt", "pt-PT", "59", "2070"},
	} {
		t.Run(l.language, func(t *testing.T) {
			office := newLibreOffice(t, l.locale)
			// The options are separator, quote, encoding, first line, formats, locale, two on quoting, and cells as shown.
			csv := func(separator, encoding, asShown string) string {
				return fmt.Sprintf("csv:Text - txt - csv (StarCalc):%s,34,%s,1,,%s,false,true,%s", separator, encoding, l.localeID, asShown)
			}
			const utf8, utf16, windows1252, tab = "76", "65535", "1", "9"
			for _, way := range []struct{ from, to, lists string }{
				{"xlsx", "xlsx", "awkward plain"},
				{"xlsx", "ods", "awkward plain"},
				{"xlsx", "xls", "awkward plain"},
				{"xlsx", csv(l.separator, utf8, "true"), "awkward plain"},
				{"xlsx", csv(l.separator, utf8, "false"), "awkward plain"},
				{"xlsx", csv(tab, utf16, "true"), "awkward plain"},
				{"xlsx", csv(l.separator, windows1252, "false"), "plain"},
				{"csv", "xlsx", "awkward plain"},
				{"csv", csv(l.separator, utf8, "true"), "awkward plain"},
			} {
				var args []string
				if way.from == "csv" { // It is opened with the search for dates, times and truth values that Excel always makes.
					args = []string{fmt.Sprintf("--infilter=CSV:%s,34,%s,1,,%s,false,true", l.separator, utf8, l.localeID)}
				}
				files := map[string]string{}
				for name := range strings.FieldsSeq(way.lists) {
					opt := exportfile.Options{Format: exportfile.Format(way.from), ClerkSheet: l.language}
					files[name] = exportAs(t, opt, false, lists[name]...)
				}
				for name, saved := range office.convert(t, files, way.from, way.to, args) {
					t.Run(fmt.Sprint(name, " ", way.from, " to ", way.to), func(t *testing.T) {
						checkReturned(t, readEntries(t, saved, withoutSettings()), lists[name], false)
					})
				}
			}
		})
	}
}

// libreOffice is the folder of a profile.
type libreOffice string

func newLibreOffice(t *testing.T, locale string) libreOffice {
	t.Helper()
	profile := t.TempDir()
	settings := `<oor:items xmlns:oor="http://openoffice.org/2001/registry"><item oor:path="/org.openoffice.Setup/L10N">` +
		`<prop oor:name="ooSetupSystemLocale"><value>` + locale + `</value></prop></item></oor:items>`
	testkit.Must(t, os.Mkdir(filepath.Join(profile, "user"), 0o700))
	testkit.Must(t, os.WriteFile(filepath.Join(profile, "user", "registrymodifications.xcu"), []byte(settings), 0o600))
	return libreOffice(profile)
}

// convert opens files whose extension is from, and returns them as a filter saves them.
func (profile libreOffice) convert(t *testing.T, files map[string]string, from, filter string, args []string) map[string]string {
	t.Helper()
	in, out := t.TempDir(), t.TempDir()
	args = append(args, "-env:UserInstallation=file://"+string(profile), "--headless", "--convert-to", filter, "--outdir", out)
	for name, content := range files {
		args = append(args, filepath.Join(in, name+"."+from))
		testkit.Must(t, os.WriteFile(args[len(args)-1], []byte(content), 0o600))
	}
	if said, err := exec.CommandContext(t.Context(), "soffice", args...).CombinedOutput(); err != nil {
		t.Fatalf("soffice, of the package libreoffice-calc-nogui: %v\n%s", err, said)
	}
	extension, _, _ := strings.Cut(filter, ":")
	saved := map[string]string{}
	for name := range files {
		content, err := os.ReadFile(filepath.Join(out, name+"."+extension))
		testkit.Must(t, err)
		saved[name] = string(content)
	}
	return saved
}
