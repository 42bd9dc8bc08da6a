package matcher

import (
	"bytes"
	"encoding/csv"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"vigie/internal/testkit"
	"vigie/watchlist"
	"vigie/watchlist/manifest"
	"vigie/watchlist/mrz"
)

// holder is a person with papers, on whom the laws of an answer are tried.
type holder struct {
	surname, given, date string
	nationality          watchlist.Country
	alias                string
	// entry is nil for a stranger.
	entry *watchlist.Entry
}

func (h holder) fullName() string { return h.given + " " + h.surname }

func (h holder) String() string {
	text := fmt.Sprintf("%s, %s %s %s", h.surname, h.given, h.date, h.nationality)
	if h.entry != nil {
		text += fmt.Sprintf(" (listed as %s %v)", h.entry.Names[0].Full, h.entry.Births)
	}
	return text
}

// awkwardNames are joined, split or respelt in some forms of papers.
var awkwardNames = []string{
	"UDDIN, Kamal", "ALLAH, Nasr", "BEGIC, Eldin", "ULLAH, Hayat Mohammad", "BARI, Abdul", "RAHMAN, Sidi Abdur", "BAKR, Abu",
	"GÜNGÖR, Ümit", "MÜLLER, Jürgen", "NÚÑEZ PEÑA, Iñaki", "SJÖSTRÖM, Åke", "GROß, Jörg", "N'DIAYE, M'Backé", "DA SILVA, João",
	"OULD AHMED, Sidi Mohamed", "AL-DULAIMI, Nour al-Din", "SAINT-PIERRE, Jean-Baptiste",
}

func generateHolders(_ *testing.T, r *rand.Rand) (out []holder) {
	for _, name := range awkwardNames {
		surname, given, _ := strings.Cut(name, ", ")
		out = append(out, holder{surname: surname, given: given})
	}
	for i := range 1500 {
		h := holder{surname: strings.ToUpper(surnames[r.IntN(len(surnames))]), given: givenNames[r.IntN(len(givenNames))]}
		if i%3 == 0 {
			h.given += " " + givenNames[r.IntN(len(givenNames))]
		}
		if i%7 == 0 {
			h.alias = "Boy " + []string{"Kayar", "Pikine", "Joal", "Bargny"}[r.IntN(4)]
		}
		out = append(out, h)
	}
	return out
}

// readRealHolders returns the names of OFAC's individuals, each with its first alias.
func readRealHolders(t *testing.T, r *rand.Rand) (out []holder) {
	text, err := os.ReadFile(filepath.Join(testkit.FindData(), "names", "ofac", "ofac_individual_alias_pairs.csv"))
	if err != nil {
		t.Skip("SKIPPED: no real names; set VIGIE_TESTDATA")
	}
	rows, err := csv.NewReader(bytes.NewReader(text)).ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	// A zone cuts a longer name off, and has no titles or brackets: those would not be the same papers.
	fitsZone := regexp.MustCompile(`^[A-Za-z' -]+, [A-Za-z' -]+$`)
	for _, row := range slices.CompactFunc(rows, func(a, b []string) bool { return a[0] == b[0] }) {
		if surname, given, _ := strings.Cut(row[1], ", "); fitsZone.MatchString(row[1]) && len(row[1]) < 39 {
			out = append(out, holder{surname: surname, given: given, alias: row[3]})
		}
	}
	r.Shuffle(len(out), func(i, j int) { out[i], out[j] = out[j], out[i] })
	return out
}

// listHolder adds the entry of a holder. The number decides how much it knows.
func (d *desk) listHolder(h holder, number int) *watchlist.Entry {
	return d.list(h.fullName(), h.date[:[]int{10, 4, 10, 4, 10, 0}[number%6]], func(e *watchlist.Entry) {
		e.Sex, e.Nationalities = watchlist.SexMale, []watchlist.Country{h.nationality}
		if number%5 < 3 {
			e.Names[0].Surname, e.Names[0].Given = h.surname, h.given
		}
		if number%11 == 0 {
			e.Parents = watchlist.Parents{Father: "Alpha", Mother: "Kadiatou BARRY"}
		}
		if h.alias != "" {
			e.Names = append(e.Names, watchlist.Name{Kind: watchlist.NameAlias, Full: h.alias})
		}
	})
}

// forEachList calls try on a short and a long list, of generated and of real names, with listed holders and strangers.
func forEachList(t *testing.T, try func(d *desk, listed, strangers []holder)) {
	sample := 300
	if !testkit.RunsSize(testkit.Large) {
		sample = 30
	}
	for name, draw := range map[string]func(*testing.T, *rand.Rand) []holder{"generated": generateHolders, "real": readRealHolders} {
		for _, size := range []int{20, 900} {
			t.Run(fmt.Sprint(name, "/", size), func(t *testing.T) {
				r := rand.New(rand.NewPCG(2026, uint64(size)))
				d, all := newDesk(t), draw(t, r)
				for i := range all {
					_, all[i].date = drawPerson(r)
					all[i].nationality = []watchlist.Country{"SEN", "SEN", "SEN", "MLI", "GIN"}[r.IntN(5)]
					if i < size {
						all[i].entry = d.listHolder(all[i], r.IntN(330))
					}
				}
				try(d, all[:min(size, sample)], all[size:min(size+sample, len(all))])
			})
		}
	}
}

// showPassport completes a probe with all that a new passport says besides name and date.
func (h holder) showPassport(p *watchlist.Probe) {
	p.Nationality, p.Sex, p.Documents = h.nationality, watchlist.SexMale, passport("K48151623", h.nationality)
}

// zoneSpellings are the ways in which Doc 9303 lets an issuer write letters with diacritics.
var zoneSpellings = map[string]*strings.Replacer{
	"expanded": strings.NewReplacer(),
	"bare":     strings.NewReplacer("Ü", "U", "Ö", "O", "Ä", "A", "Å", "A"),
	"escaped":  strings.NewReplacer("Ü", "UXX", "Ñ", "NXX"),
}

func (d *desk) checkZone(h holder, spelling *strings.Replacer) *watchlist.Lead {
	write := func(name string) string { return mrz.Transliterate(spelling.Replace(strings.ToUpper(name))) }
	lines, err := mrz.Compose(mrz.TD3, mrz.Fields{
		Code: "P", Issuer: string(h.nationality), Nationality: string(h.nationality), Surname: write(h.surname), Given: write(h.given),
		Number: "K48151623", Birth: strings.ReplaceAll(h.date, "-", "")[2:], Expiry: "350101", Sex: "M",
	})
	if err != nil {
		d.t.Fatal(err)
	}
	zone, err := mrz.ParseAt(lines, 2027)
	if err != nil {
		d.t.Fatal(err)
	}
	return d.check("", "", zone.Probe)
}

func (d *desk) checkManifest(h holder) *watchlist.Lead {
	file := fmt.Sprintf("Nom;Prénom;Date de naissance\n%s;%s;%s\n", h.surname, h.given, h.date)
	read, err := manifest.Read([]byte(file), manifest.Options{Today: time.Date(2027, 1, 1, 0, 0, 0, 0, time.UTC)})
	if err != nil {
		d.t.Fatal(err)
	}
	return d.check("", "", h.showPassport, func(p *watchlist.Probe) { p.Names, p.Birth = read.Persons[0].Names, read.Persons[0].Birth })
}
