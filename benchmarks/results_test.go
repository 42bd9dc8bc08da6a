package benchmarks

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"vigie/matcher/eval"
)

func TestSectionsAreReplacedOneByOne(t *testing.T) {
	file := filepath.Join(t.TempDir(), "RESULTS.md")
	for _, s := range []struct{ area, text string }{{"core", "one\n"}, {"search", "two\n"}, {"core", "three\n"}} {
		if err := WriteSection(file, s.area, s.text); err != nil {
			t.Fatal(err)
		}
	}
	b, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	got := string(b)
	if strings.Contains(got, "one") || !strings.Contains(got, "two") || !strings.Contains(got, "three") {
		t.Errorf("sections not replaced one by one:\n%s", got)
	}
	if strings.Index(got, "three") > strings.Index(got, "two") {
		t.Errorf("a replaced section must keep its place:\n%s", got)
	}
}

func TestSummaryGoesToTheAreasPage(t *testing.T) {
	dir := t.TempDir()
	page := filepath.Join(dir, "faces.md")
	if err := os.WriteFile(page, []byte("# Method\n"), 0o644); err != nil {
		t.Fatal(err)
	}
	if err := WriteSection(dir, "faces-second", "summary\n"+eval.Details+"bulk\n"); err != nil {
		t.Fatal(err)
	}
	got, err := os.ReadFile(page)
	if want := "# Method\n\n<!-- begin faces-second -->\nsummary\n<!-- end faces-second -->\n"; err != nil || string(got) != want {
		t.Errorf("page = %q, %v; want %q", got, err, want)
	}
}

func TestSectionKeepsItsPageAndItsLevel(t *testing.T) {
	dir := t.TempDir()
	page := filepath.Join(dir, "speed.md")
	const before, after = "# Speed\n## Answers\n<!-- begin core -->\n", "<!-- end core -->\n## Lists\n"
	if err := os.WriteFile(page, []byte(before+"### Old\n"+after), 0o644); err != nil {
		t.Fatal(err)
	}
	if err := WriteSection(dir, "core", "## Results\n### Writes\n"); err != nil {
		t.Fatal(err)
	}
	got, err := os.ReadFile(page)
	if want := before + "### Results\n#### Writes\n" + after; err != nil || string(got) != want {
		t.Errorf("page = %q, %v; want %q", got, err, want)
	}
}
