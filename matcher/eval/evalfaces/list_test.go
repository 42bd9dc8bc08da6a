package evalfaces

import (
	"path/filepath"
	"strings"
	"testing"
)

// TestExcluded reads the pairs as spreadsheets of several countries write them.
func TestExcluded(t *testing.T) {
	files := []photoFile{{person: "Aïda"}, {person: "Aïda"}, {person: "Bo, elder"}, {person: "c"}}
	for name, c := range map[string]struct {
		text          string
		pairs, absent int
	}{
		"plain":              {"person_1,person_2\nAïda,c\n", 1, 0},
		"no header, reasons": {"Aïda,c,brothers?\nc,\"Bo, elder\",\n", 2, 0},
		"French spreadsheet": {"\ufeffPerson_1;Person_2\r\nAïda ; c\r\n", 1, 0},
		"tabs":               {"Aïda\tc\n", 1, 0},
		"letters apart":      {"Ai\u0308da,c\n", 1, 0}, // i and a diaeresis
		"one person":         {"c,c\n", 0, 0},
		"columns of a study": {"Pairs to check\n\nreason;Person 2;Person 1\ntwins;c;Aïda\n;;\n", 1, 0},
		"an old Mac":         {"person_1,person_2\rAïda,c\r", 1, 0},
		"strangers":          {"c,nobody\nnobody,c\nc,Aïda\n", 1, 2},
	} {
		dir := t.TempDir()
		write(t, dir, "exclude.csv", c.text)
		got, err := readExcluded(filepath.Join(dir, "exclude.csv"), files)
		if err != nil || len(got.pairs) != 2*c.pairs || got.unknown != c.absent {
			t.Errorf("%s: %v, %+v", name, err, got)
		}
	}
}

func TestExcludedInAnotherEncoding(t *testing.T) {
	dir := t.TempDir()
	write(t, dir, "exclude.csv", "person_1,person_2\nA\x95da,c\n")
	_, err := readExcluded(filepath.Join(dir, "exclude.csv"), nil)
	if err == nil || !strings.HasPrefix(err.Error(), "line 2: the letters come out garbled") {
		t.Error(err)
	}
}

// TestMisplacedPhotos: a folder without photos at their place says where they lie.
func TestMisplacedPhotos(t *testing.T) {
	for path, want := range map[string]string{
		"1.jpg":           "1 photos lie in the folder itself",
		"set/g/p/1.jpg":   "1 folders lie where photos were expected",
		"g/p/1.HEIC":      "there are 1 .heic",
		"g/p/anna.petrov": "there are 1 other files",
	} {
		dir := t.TempDir()
		write(t, dir, path, "x")
		if _, err := listPhotos(dir); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v", path, err)
		}
	}
	dir := t.TempDir()
	write(t, dir, "g/p/1.jpg", "x")
	write(t, dir, "g/p/1.heic", "x")
	write(t, dir, "g/p/raw/1.jpg", "x")
	write(t, dir, "g/2.jpg", "x")
	write(t, dir, "exclude.csv", "")
	if l, err := listPhotos(dir); err != nil || l.ignored.String() != "1 .heic, 1 folders in a person's folder, 1 photos beside the persons' folders" {
		t.Errorf("%v, ignored %s", err, l.ignored)
	}
}
