package evalfaces

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"vigie/matcher/eval"
)

// Every group has pictures of its own, whatever letters its name has: those that only
// differ in such as no file name keeps, and one called like the sum of all.
func TestPicturesOfOddGroups(t *testing.T) {
	r := &Report{Figures: Figures{Groups: map[string]Metrics{}}}
	names := []string{"نساء", "رجال", "over 60", "over-60", "pooled"}
	for i, name := range names {
		last := 0.1 + float64(i)/100
		r.Groups[name] = Metrics{Curves: Curves{
			CMC:     []float64{last, 1},
			Discard: map[string][]DiscardPoint{"sharpness": {{FNMR: 0.5}, {Discarded: 0.3, FNMR: last}}},
		}}
	}
	dir := t.TempDir()
	if err := WriteCard(dir, r, eval.Machine{}); err != nil {
		t.Fatal(err)
	}
	card, err := os.ReadFile(filepath.Join(dir, "card.md"))
	if err != nil {
		t.Fatal(err)
	}
	seen := map[string]bool{}
	for _, m := range regexp.MustCompile(`!\[Error versus discard: (.*)\]\((.*)\)`).FindAllStringSubmatch(string(card), -1) {
		picture, err := os.ReadFile(filepath.Join(dir, m[2]))
		if err != nil || !strings.Contains(string(picture), m[1]) {
			t.Errorf("%s does not show %s (%v)", m[2], m[1], err)
		}
		seen[m[2]] = true
	}
	if len(seen) != len(names) {
		t.Errorf("%d pictures of %d groups: %v", len(seen), len(names), seen)
	}
	for _, f := range figures(r) {
		drawn := 0
		for _, l := range f.Lines {
			drawn += min(len(l.Points), 1)
		}
		if f.file == "cmc.svg" && drawn != len(names) {
			t.Errorf("%d lines for %d groups", drawn, len(names))
		}
	}
}
