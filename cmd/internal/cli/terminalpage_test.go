package cli

import (
	"os/exec"
	"strings"
	"testing"

	"pgregory.net/rapid"
)

func TestAPageFitsAndLosesNoWord(t *testing.T) {
	words := []string{"Aïdara", "e\u0301te\u0301", "محمد", "王小明", "SEN-01a2c27e-ef0b-764e-81f1-55c287b64a3a", strings.Repeat("token", 30)}
	rapid.Check(t, func(t *rapid.T) {
		page := &Page{Screen: Screen{Width: rapid.IntRange(20, 200).Draw(t, "width")}}
		columns := rapid.IntRange(1, 8).Draw(t, "columns")
		if rapid.Bool().Draw(t, "head") {
			page.AddHead(strings.Fields(strings.Repeat("HEAD ", columns))...)
		}
		cell := rapid.Map(rapid.SliceOfN(rapid.SampledFrom(append(words, "\n")), 0, 9), func(w []string) string { return strings.Join(w, " ") })
		var given strings.Builder
		for _, cells := range rapid.SliceOfN(rapid.SliceOfN(cell, columns, columns), 1, 4).Draw(t, "rows") {
			page.AddRow(Alarm, cells...)
			given.WriteString(strings.Join(cells, " ") + " ")
		}
		shown := page.Render()
		for line := range strings.SplitSeq(shown, "\n") {
			if MeasureText(line) > page.Width && strings.Contains(line, " ") {
				t.Fatalf("too wide: %q", line)
			}
		}
		for _, word := range words {
			if strings.Count(shown, word) != strings.Count(given.String(), word) {
				t.Fatalf("%q is lost or split:\n%s", word, shown)
			}
		}
	})
}

func TestAWrappedCommandCanBePasted(t *testing.T) {
	command := `vigie recover --reason 'feu à Dakar : l'\''immeuble  entier' --set "a=b c" --yes --token ` + strings.Repeat("x", 99) + " --all"
	paste := func(text string) string {
		out, err := exec.CommandContext(t.Context(), "sh", "-c", `vigie() { printf '[%s]' "$@"; }; `+text).CombinedOutput()
		if err != nil {
			t.Fatalf("%v: %s\n%s", err, out, text)
		}
		return string(out)
	}
	for width := 20; width < 130; width += 10 {
		page := &Page{Screen: Screen{Width: width}}
		page.AddRow(Plain, "next", "run this: "+command)
		_, shown, _ := strings.Cut(page.Render(), "run this:\n")
		if paste(shown) != paste(command) {
			t.Errorf("at %d columns:\n%s", width, shown)
		}
	}
}

func TestAStoredTextCannotControlTheTerminal(t *testing.T) {
	page := &Page{Screen: Screen{Width: 80, Colour: true}}
	page.AddRow(Plain, "name", "\x1b[2J")
	_, _ = page.Write([]byte("\x1b[2J\n\x1b[2J"))
	if shown := page.Render(); strings.Contains(shown, "\x1b") {
		t.Errorf("%q", shown)
	}
}
