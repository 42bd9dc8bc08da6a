//go:build e2e

package e2e

import (
	"bytes"
	"cmp"
	"encoding/csv"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"vigie/cluster/clustertest"
	"vigie/internal/testkit"
)

// publishedTable says where a publisher's file has what. The test counts its persons by this, without Vigie's readers.
type publishedTable struct {
	file               string
	titles             int
	ids                []string
	kind, person, pass string
	flags              []string
}

type publishedPerson struct {
	lines    []int
	passport string
	isDead   bool
}

var (
	reportedDead  = regexp.MustCompile(`(?i)\b(deceased|died|dead)\b`)
	firstPassport = regexp.MustCompile(`\b([A-Z]{1,2}[ /-])?[A-Z]*\d[A-Z\d]{4,}(/\d+)?\b`)
)

func (p publishedTable) listPersons(t *testing.T, file []byte) map[string]*publishedPerson {
	reader := csv.NewReader(bytes.NewReader(file))
	var headers []string
	for range p.titles + 1 {
		var err error
		headers, err = reader.Read()
		must(t, err)
	}
	persons := map[string]*publishedPerson{}
	for reader.InputOffset() < int64(len(file)) {
		row, err := reader.Read()
		must(t, err)
		if row[slices.Index(headers, p.kind)] != p.person {
			continue
		}
		id := ""
		for _, header := range p.ids {
			id += row[slices.Index(headers, header)] + " "
		}
		person := cmp.Or(persons[id], &publishedPerson{})
		line, _ := reader.FieldPos(0)
		person.lines = append(person.lines, line)
		person.passport = cmp.Or(person.passport, firstPassport.FindString(row[slices.Index(headers, p.pass)]))
		person.isDead = person.isDead || reportedDead.MatchString(strings.ReplaceAll(strings.Join(row, " "), "people died", ""))
		persons[id] = person
	}
	return persons
}

// importAnswering imports a file, answers that the dead are not wanted and all others are, and returns the entry of each line.
func importAnswering(t *testing.T, v *cli, args []string) (entries map[int]string, answers int) {
	type plan struct {
		Holds []struct{ ID, Code string }
		Steps []struct {
			Line           int
			Entry, Outcome string
		}
	}
	run := func(more ...string) plan {
		var report struct{ Plan plan }
		_, out, errs := v.run(t.Context(), "", slices.Concat(args, more)...)
		if err := json.Unmarshal([]byte(out), &report); err != nil {
			t.Fatal(err, errs)
		}
		return report.Plan
	}
	for _, hold := range run("--dry-run").Holds {
		args = append(args, map[bool]string{true: "--not-wanted", false: "--wanted"}[hold.Code == "death"], hold.ID)
		answers++
	}
	run()
	// The same file again shows which entries the node has, and that it recognises them.
	entries = map[int]string{}
	for _, step := range run("--dry-run").Steps {
		if step.Outcome == "unchanged" {
			entries[step.Line] = step.Entry
		}
	}
	return entries, answers
}

// TestE2EPublishedTables: with three flags and ten answers, 95 % of a list's living persons are there once, and found by passport.
func TestE2EPublishedTables(t *testing.T) {
	testkit.MarkSize(t, testkit.Large)
	t.Parallel()
	data := testkit.FindData()
	for _, table := range []publishedTable{
		{"uk-2018.csv", 1, []string{"Group ID"}, "Group Type", "Individual", "Passport Details", []string{"--column", "NI Number=number"}},
		{"eu-libya.csv", 0, []string{"annex", "recordId"}, "schema", "Person", "passportNumber", nil},
	} {
		t.Run(table.file, func(t *testing.T) {
			path := filepath.Join(data, "formats", "published-tables", table.file)
			if _, err := os.Stat(path); err != nil {
				loudSkip(t, "the published tables are missing: set VIGIE_TESTDATA ("+err.Error()+")")
			}
			checkPublishedTable(t, table, path)
		})
	}
}

func checkPublishedTable(t *testing.T, table publishedTable, path string) {
	c := startNodes(t, clustertest.Options{Nodes: 1})
	entries, answers := importAnswering(t, newCLI(t, c), append([]string{
		"import", "file", writeFile(t, filepath.Join(t.TempDir(), table.file), readFile(t, path)), "--json", "--source", "published",
		"--set", "category=smuggler", "--set", "action=refuse", "--set", "legal_basis=test", "--set", "offence=smuggling",
		"--set", "case_reference=T-1", "--set", "expires_at=" + time.Now().AddDate(2, 0, 0).Format(time.DateOnly),
	}, table.flags...))
	var living, once, holders, found, dead int
	for _, person := range table.listPersons(t, readFile(t, path)) {
		var own []string
		for _, line := range person.lines {
			if entries[line] != "" {
				own = append(own, entries[line])
			}
			delete(entries, line)
		}
		if person.isDead {
			dead += len(own)
			continue
		}
		living++
		if person.passport != "" {
			holders++
		}
		if len(own) != 1 {
			continue
		}
		once++
		probe := fmt.Appendf(nil, `{"documents":[{"type":"passport","number":%q}],"purpose":"test","reason":"a test"}`, person.passport)
		if person.passport != "" && strings.Contains(string(call(t, c, 0, http.MethodPost, "/v1/match", probe).body), own[0]) {
			found++
		}
	}
	t.Logf("%d answers; %d of %d living persons once; %d of %d found by passport; %d dead and %d others listed",
		answers, once, living, found, holders, dead, len(entries))
	if answers > 10 || holders == 0 || once*100 < living*95 || found*100 < holders*95 || dead+len(entries) > 0 {
		t.Fail()
	}
}
