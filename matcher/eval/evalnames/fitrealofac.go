package evalnames

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"vigie/watchlist"
)

// Sanctioned is a person on OFAC's list.
type Sanctioned struct {
	Name   string
	Births []watchlist.PartialDate
	// Nationality is the English name of a country, or "".
	Nationality string
}

var (
	bornOn      = regexp.MustCompile(`DOB (\d{1,2} )?([A-Z][a-z]{2} )?(\d{4})([ ;.]|$)`)
	bornRange   = regexp.MustCompile(`DOB [^;]* to `)
	nationality = regexp.MustCompile(`nationality ([A-Z][A-Za-z ]+)`)
	months      = []string{"Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"}
)

// ReadOFAC reads the individuals of OFAC's list with what their remarks say.
func ReadOFAC(read Reader) ([]Sanctioned, error) {
	rows, err := read("ofac/sdn_bench.csv.gz", false)
	if err != nil {
		return nil, err
	}
	var out []Sanctioned
	for _, row := range rows {
		if len(row) < 12 || row[2] != "individual" {
			continue
		}
		remarks := row[len(row)-1]
		l := Sanctioned{Name: row[1]}
		for _, part := range strings.Split(remarks, ";") {
			if bornRange.MatchString(part) {
				continue
			}
			m := bornOn.FindStringSubmatch(part)
			if m == nil {
				continue
			}
			text := m[3]
			if i := slices.Index(months, strings.TrimSpace(m[2])); i >= 0 {
				text += fmt.Sprintf("-%02d", i+1)
				if day := strings.TrimSpace(m[1]); day != "" {
					text += fmt.Sprintf("-%02s", day)
				}
			}
			if d, err := watchlist.ParsePartialDate(text); err == nil {
				l.Births = append(l.Births, d)
			}
		}
		if m := nationality.FindStringSubmatch(remarks); m != nil {
			l.Nationality = m[1]
		}
		out = append(out, l)
	}
	return out, nil
}
