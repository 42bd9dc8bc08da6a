package text

import (
	"testing"

	"vigie/index/indextest"
	"vigie/internal/testkit"
	"vigie/watchlist"
)

func TestPhraseStaysWithinOneText(t *testing.T) {
	e := indextest.Entry(1, 1)
	e.Caveats, e.Facts = []string{"rouge vert", "bleu jaune"}, "noir blanc"
	c := testCore(t)
	if err := c.Rebuild(testkit.Yield([]*watchlist.Entry{e}), 1); err != nil {
		t.Fatal(err)
	}
	for text, want := range map[string]int{
		`"rouge vert"`: 1, `caveat:"bleu jaune"`: 1, `vert bleu noir`: 1, `"vert bleu"`: 0, `"rouge blanc"`: 0, `facts:"rouge vert"`: 0,
	} {
		if got := searched(t, c, watchlist.TextQuery{Text: text}); len(got) != want {
			t.Errorf("%s finds %d entries, want %d", text, len(got), want)
		}
	}
}
