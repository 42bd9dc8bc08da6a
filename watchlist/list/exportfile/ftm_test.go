package exportfile

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"vigie/internal/testkit"
	"vigie/watchlist"
	"vigie/watchlist/country"
)

func makeAwkwardLine(c watchlist.Country) *Line {
	return &Line{
		ID: watchlist.EntryID("SEN-" + c), Status: watchlist.StatusActive, Specimen: true, Facts: " a\n b ",
		Names:         []watchlist.Name{{Kind: watchlist.NamePrimary, Full: `"Awa"  SPÉCIMEN`}},
		Nationalities: []watchlist.Country{c}, Parents: watchlist.Parents{Father: "Ali SPÉCIMEN"},
		Births:    []watchlist.Birth{{From: watchlist.PartialDate{Year: 1980, Month: 6, Day: 2}, To: watchlist.PartialDate{Year: 1981}}},
		Documents: []watchlist.Document{{Type: "passport", Number: "A0123456", Issuer: c, Status: watchlist.DocumentForged}},
	}
}

func encodeEntities(t *testing.T, entities []entity) []byte {
	t.Helper()
	var file bytes.Buffer
	for _, e := range entities {
		if err := json.NewEncoder(&file).Encode(e); err != nil {
			t.Fatal(err)
		}
	}
	return file.Bytes()
}

func expectLines(t *testing.T, file []byte, want ...*Line) {
	t.Helper()
	var got []*Line
	for row := range ReadJSON(file, DetectJSON(file)) {
		if got = append(got, row.Line); row.Err != nil {
			t.Errorf("%s: %v", row.Line.ID, row.Err.Cause)
		}
	}
	if d := cmp.Diff(want, got); d != "" {
		t.Error(d)
	}
}

func TestEntitiesSayWhatTheModelMeans(t *testing.T) {
	line := makeAwkwardLine("RKS")
	entities := makeEntities(line)
	p := entities[0].Properties
	got := fmt.Sprint(p["birthDate"], p["nationality"], p["fatherName"], p["topics"], p["keywords"], entities[1].Properties["summary"])
	if got != "[1980 1981] [xk] [] [] [specimen] [forged]" || !slices.Contains(p["description"], "father: Ali SPÉCIMEN") {
		t.Error(entities)
	}
	slices.Reverse(entities)
	expectLines(t, bytes.ReplaceAll(encodeEntities(t, entities), []byte(`"schema"`), []byte(`"referents":[],"schema"`)), line)
}

func TestEarlierEntitiesStillOpen(t *testing.T) {
	line := makeAwkwardLine("RKS")
	expectLines(t, encodeEntities(t, []entity{
		{"SEN-RKS", "Person", properties{
			"name": {line.Names[0].Full}, "birthDate": {"1980-06-02", "1981"}, "fatherName": {"Ali SPÉCIMEN"}, "status": {"active"},
			"notes": {line.Facts}, "topics": {"wanted"},
		}, line},
		{"SEN-RKS-document-1", "Passport", properties{"holder": {"SEN-RKS"}, "number": {"A0123456"}, "type": {"passport"}}, nil},
	}), line)
}

func RunProgram(t *testing.T, input []byte, program string, args ...string) []byte {
	t.Helper()
	var problems bytes.Buffer
	cmd := exec.CommandContext(t.Context(), program, args...)
	cmd.Stdin, cmd.Stderr = bytes.NewReader(input), &problems
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("%s %v: %v\n%s", program, args, err, &problems)
	}
	return out
}

// InstallLibrary installs followthemoney from PyPI and returns its Python. The library needs PyICU, which pip compiles
// unless the system has it.
func InstallLibrary(t *testing.T) string {
	works := func(program string, args ...string) bool {
		return exec.CommandContext(t.Context(), program, args...).Run() == nil
	}
	if !works("python3", "-c", "import ensurepip") || !works("python3", "-c", "import icu") && !works("pkg-config", "icu-i18n") {
		fmt.Fprintf(os.Stderr, "*** SKIPPED %s: install python3-venv and python3-icu\n", t.Name())
		t.Skip("install python3-venv and python3-icu")
	}
	dir := t.TempDir()
	python := filepath.Join(dir, "bin", "python")
	RunProgram(t, nil, "python3", "-m", "venv", "--system-site-packages", dir)
	RunProgram(t, nil, python, "-m", "pip", "install", "--quiet", "followthemoney==4.11.0")
	return python
}

// TestFollowTheMoneyLibrary checks that the format's own library accepts an export.
func TestFollowTheMoneyLibrary(t *testing.T) {
	testkit.MarkSize(t, testkit.Large)
	python := InstallLibrary(t)
	var lines []*Line
	var export []byte
	for n := range 26 * 26 * 26 {
		if c := watchlist.Country(fmt.Sprintf("%c%c%c", 'A'+n/26/26, 'A'+n/26%26, 'A'+n%26)); country.Assigned(c) {
			lines, export = append(lines, makeAwkwardLine(c)), append(export, encodeEntities(t, makeEntities(makeAwkwardLine(c)))...)
		}
	}
	// The library drops what it does not accept, and the import refuses a person who has lost a value.
	for _, command := range []string{"validate", "aggregate"} {
		const ftm = "from importlib.metadata import entry_points; entry_points(group='console_scripts')['ftm'].load()()"
		expectLines(t, RunProgram(t, export, python, "-c", ftm, command), lines...)
	}
}
