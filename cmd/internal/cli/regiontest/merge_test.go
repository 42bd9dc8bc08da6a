package regiontest

import (
	"encoding/csv"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"vigie/api/client"
	"vigie/internal/testkit"
)

// version is what the test changes of an item: two single values, and which of three countries may get it.
type version [5]int

var mergedCountries = []string{"GIN", "GMB", "MRT"}

func (v version) text() string { return fmt.Sprint("desk ", v[0]) }

func (v version) choose(values ...string) string { return values[v[1]] }

func (v version) listCountries() []string {
	countries := []string{}
	for i, country := range mergedCountries {
		if v[2+i] == 1 {
			countries = append(countries, country)
		}
	}
	return countries
}

func readVersion(text string, choice int, countries []string) version {
	v := version{int(text[len(text)-1] - '0'), choice}
	for _, country := range countries {
		v[2+slices.Index(mergedCountries, country)]++
	}
	return v
}

// wayIn is one item, with the means by which its sender and a person change it.
type wayIn struct {
	send func(version) client.ImportResult
	edit func(version)
	read func() version
	// export is set for a sheet, whose sender begins anew from what is stored.
	export func()
}

var mergedActions = []string{"locate", "arrest", "refuse"}

func (s sender) keepEntry(send func(version) client.ImportResult, id string) wayIn {
	return wayIn{
		send: send,
		edit: func(v version) {
			s.OK("entry", "edit", id, "--set", "contact="+v.text(), "--set", "action="+v.choose(mergedActions...),
				"--set", "releasable_to="+encodeJSON(v.listCountries()))
		},
		read: func() version {
			e := s.readEntry(id)
			return readVersion(e.Contact, slices.Index(mergedActions, string(e.Action)), e.ReleasableTo)
		},
	}
}

func (s sender) sendVersion(number string, v version) client.ImportResult {
	e := describeWarrant("Kemo Specimen", number)
	e.Contact, e.Action, e.ReleasableTo = v.text(), client.Action(v.choose(mergedActions...)), v.listCountries()
	return s.sendWarrant(number, e)
}

func (s sender) openProgram(number string) wayIn {
	send := func(v version) client.ImportResult { return s.sendVersion(number, v) }
	return s.keepEntry(send, send(version{}).Id)
}

func (s sender) openEdition(number string) wayIn {
	send := func(v version) client.ImportResult {
		return s.sendEdition(number, fmt.Sprintf(
			"Name;Birth;Case;Service à contacter;Action;releasable_to\nKemo Specimen;1980-03-14;%s;%s;%s;%s\n",
			number, v.text(), v.choose(mergedActions...), strings.Join(v.listCountries(), "/")))
	}
	return s.keepEntry(send, send(version{}).Id)
}

// fillCells returns an exported table with other values in some columns of one row. A column is named by the start of its header.
func fillCells(t *testing.T, table string, row int, cells map[string]string) string {
	t.Helper()
	rows, err := csv.NewReader(strings.NewReader(table)).ReadAll()
	must(t, err)
	for column, value := range cells {
		rows[row][slices.IndexFunc(rows[0], func(header string) bool { return strings.HasPrefix(header, column) })] = value
	}
	var out strings.Builder
	must(t, csv.NewWriter(&out).WriteAll(rows))
	return out.String()
}

func (s sender) openSheet(number string) wayIn {
	id := s.sendVersion(number, version{}).Id
	table := s.exportTable("", id)
	way := s.keepEntry(func(v version) client.ImportResult {
		cells := map[string]string{
			"contact": v.text(), "action": v.choose(mergedActions...), "releasable_to": strings.Join(v.listCountries(), " "),
		}
		return s.sendFile(client.ListRequest{Kind: "entries", File: []byte(fillCells(s.t, table, 1, cells))})
	}, id)
	way.export = func() { table = s.exportTable("", id) }
	return way
}

func (s sender) editReport(id string, change func(*client.ReportInput)) {
	r := decodeAnswer[client.Report](s.t)(s.API.GetReport(s.t.Context(), id, nil))
	in := client.ReportInput{
		Type: r.Type, Number: r.Number, Issuer: r.Issuer, Reported: r.Reported, KeepUntil: r.KeepUntil, Status: r.Status, Reference: r.Reference,
	}
	change(&in)
	params := &client.ReplaceReportParams{IfMatch: fmt.Sprintf(`"%d"`, r.Revision)}
	decodeAnswer[client.ReportWritten](s.t)(s.API.ReplaceReport(s.t.Context(), id, params, in))
}

func (s sender) openRegister(number string) wayIn {
	statuses := []string{"lost", "stolen", "revoked"}
	send := func(v version) client.ImportResult {
		table := fmt.Sprintf("type;number;issuer;reported;reference;status;releasable_to\npassport;%s;SEN;2026-03-01;%s;%s;%s\n",
			number, v.text(), v.choose(statuses...), strings.Join(v.listCountries(), "/"))
		return s.sendFile(client.ListRequest{Kind: "documents", File: []byte(table)})
	}
	id := send(version{}).Id
	return wayIn{
		send: send,
		edit: func(v version) {
			s.editReport(id, func(in *client.ReportInput) {
				in.Reference, in.Status, in.ReleasableTo = v.text(), client.ReportStatus(v.choose(statuses...)), v.listCountries()
			})
		},
		read: func() version {
			r := decodeAnswer[client.Report](s.t)(s.API.GetReport(s.t.Context(), id, nil))
			return readVersion(r.Reference, slices.Index(statuses, string(r.Status)), r.ReleasableTo)
		},
	}
}

// TestNoChangeIsLostInSilence lets a sender and a person change one item in any order, on each way by which a list comes again.
func TestNoChangeIsLostInSilence(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	s := newSender(t, Start(t, GuideShare), "Douanes")
	for i, open := range []func(string) wayIn{s.openProgram, s.openEdition, s.openSheet, s.openRegister} {
		for story := range 4 {
			number := fmt.Sprintf("A%d77%d4215", i, story)
			m := mergeModel{t: t, way: open(number), story: number}
			random := rand.New(rand.NewPCG(2026, uint64(story)))
			for range 40 {
				m.step(random)
			}
		}
	}
}

// mergeModel knows what the sender has sent last, what it would send now, and what must be stored.
type mergeModel struct {
	t                   *testing.T
	way                 wayIn
	story               string
	last, draft, stored version
	// isTouched says which of the three fields were changed since a sheet's export.
	isTouched [3]bool
}

func changeValue(v version, random *rand.Rand) version {
	if at := random.IntN(len(v)); at < 2 {
		v[at] = (v[at] + 1 + random.IntN(2)) % 3
	} else {
		v[at] = 1 - v[at]
	}
	return v
}

func (m *mergeModel) store(v version) {
	for at := range v {
		m.isTouched[min(at, 2)] = m.isTouched[min(at, 2)] || v[at] != m.stored[at]
	}
	m.stored = v
}

func (m *mergeModel) step(random *rand.Rand) {
	switch n := random.IntN(7); {
	case n < 2:
		m.draft = changeValue(m.draft, random)
	case n < 4:
		m.store(changeValue(m.stored, random))
		m.way.edit(m.stored)
		m.story += fmt.Sprint(", person ", m.stored)
	case n == 4 && m.way.export != nil:
		m.way.export()
		m.last, m.draft, m.isTouched = m.stored, m.stored, [3]bool{}
		m.story += ", export"
	default:
		m.story += fmt.Sprint(", send ", m.draft)
		m.send()
	}
}

func (m *mergeModel) send() {
	want, overrules, collides := m.stored, false, false
	for at := range want {
		if m.draft[at] != m.last[at] && m.draft[at] != m.stored[at] {
			want[at] = m.draft[at]
			overrules = overrules || m.stored[at] != m.last[at]
			collides = collides || m.way.export != nil && m.isTouched[min(at, 2)]
		}
	}
	said := encodeJSON(m.way.send(m.draft))
	if collides {
		want = m.stored
	}
	for word, isDue := range map[string]bool{
		"rejected": collides, "decision_replaced": overrules && !collides, "decision_kept": want != m.draft && !collides,
	} {
		if strings.Contains(said, word) != isDue {
			m.t.Fatalf("%s: %s is due: %v, in %s", m.story, word, isDue, said)
		}
	}
	if got := m.way.read(); got != want {
		m.t.Fatalf("%s: %v is stored, want %v", m.story, got, want)
	}
	if again := m.way.send(m.draft); m.way.read() != want || again.Outcome != "unchanged" && !collides {
		m.t.Fatalf("%s: the second time gives %+v", m.story, again)
	}
	if m.store(want); m.way.export == nil {
		m.last = m.draft
	}
}
