package lazyregexp

import (
	"math/rand/v2"
	"reflect"
	"regexp"
	"testing"
)

func TestAnInvalidPatternFailsBeforeItIsUsed(t *testing.T) {
	if got := New(`\d+`).FindString("born 1984"); got != "1984" {
		t.Errorf("found %q", got)
	}
	defer func() {
		if recover() == nil {
			t.Error("the invalid pattern was taken")
		}
	}()
	New(`(`)
}

func TestTheSieveChangesNoResult(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	draw := func(most int, pieces ...string) (text string) {
		for range 1 + random.IntN(most) {
			text += pieces[random.IntN(len(pieces))]
		}
		return text
	}
	var sifted, matched int
	for range 1500 {
		pattern := draw(1, "", "(?i)") + draw(4, "a", "ks", "S", "é", "É", "\u212a", "ſ", "İ", "i", " ", `\d`, `\pL`, "[^a-z]", "[à-ſ]", ".",
			"(a|é|)", "(?:ks|ka)+", "a*", "s?", "k{2}", "i{0,2}", `\b`, "^", "$", "|", `\x{FFFD}`, `\x7f`)
		lazy, plain := New(pattern), regexp.MustCompile(pattern)
		for range 30 {
			text := draw(5, "", "a", "A", "k", "K", "\u212a", "s", "ſ", "é", "É", "İ", "ı", "i", " ", "7", "\xff", "\x7f")
			got := []any{lazy.FindAllStringSubmatchIndex(text, -1), lazy.Split(text, -1), lazy.ReplaceAllString(text, "-")}
			want := []any{plain.FindAllStringSubmatchIndex(text, -1), plain.Split(text, -1), plain.ReplaceAllString(text, "-")}
			if !reflect.DeepEqual(got, want) {
				t.Fatalf("%q in %q: %q, want %q", pattern, text, got, want)
			}
			if lazy.choose(text) == matchesNothing {
				sifted++
			} else if plain.MatchString(text) {
				matched++
			}
		}
	}
	if sifted < 1000 || matched < 1000 {
		t.Errorf("only %d texts were sifted out, and %d matched", sifted, matched)
	}
}
