package chaos

import (
	"errors"
	"fmt"
	"os"
	"strings"
	"testing"

	"vigie/internal/testkit"
)

// TestChaos is the short form: one round of each fault, on real processes.
func TestChaos(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	binary, err := provideBinary(t.TempDir())
	must(t, err)
	say := func(s string) { t.Log(s) }
	res, err := Run(t.Context(), Options{Binary: binary, Dir: t.TempDir(), Rounds: len(faults()), Seed: 1, Say: say})
	if errors.Is(err, ErrRights) {
		fmt.Fprintf(os.Stderr, "\n*** SKIPPED %s: %v\n\n", t.Name(), err)
		t.Skip(err)
	}
	must(t, err)
	t.Log("\n" + res.Table())
	for _, s := range res.Skipped {
		fmt.Fprintf(os.Stderr, "\n*** SKIPPED in %s: %s\n\n", t.Name(), s)
	}
	if res.Failed() || res.Acked == 0 || res.Searches == 0 {
		t.Errorf("result %+v", res)
	}
}

func TestACourtFileOutlivesTheVoterOfItsReferral(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	binary := os.Getenv("VIGIE_BINARY")
	if binary == "" {
		t.Skip("needs a program with a face engine in VIGIE_BINARY: make test SIZE=medium runs it")
	}
	opt := Options{Binary: binary, Dir: t.TempDir(), Seed: 1, Models: "../../var/models", Portraits: "../../var/demo-faces"}
	if _, err := DestroyVoter(t.Context(), opt); err != nil {
		t.Fatal(err)
	}
}

func TestFindingOnACaseFailsTheTotal(t *testing.T) {
	one, total := NewResult(1), NewResult(1)
	one.Casework.Findings = CaseCounts{"measures lost": 1}
	total.Add(one)
	total.Add(one)
	if !total.Failed() || !strings.Contains(total.Table(), "| measures lost | 2 |") {
		t.Errorf("failed: %t\n%s", total.Failed(), total.Table())
	}
}

// TestCheckFindsWhatIsMissing: a check that never failed proves nothing.
func TestCheckFindsWhatIsMissing(t *testing.T) {
	acked := map[string]string{"a": "1", "b": "2", "c": "3"}
	for name, x := range map[string]struct {
		held        []entry
		lost, wrong int
	}{
		"all there":     {[]entry{{"1", "a"}, {"2", "b"}, {"3", "c"}, {"4", "not acknowledged"}}, 0, 0},
		"one lost":      {[]entry{{"1", "a"}, {"3", "c"}}, 1, 0},
		"one twice":     {[]entry{{"1", "a"}, {"2", "b"}, {"3", "c"}, {"3", "c"}}, 0, 1},
		"another id":    {[]entry{{"1", "a"}, {"9", "b"}, {"3", "c"}}, 0, 1},
		"an empty node": {nil, 3, 0},
	} {
		if lost, wrong := check(acked, x.held); lost != x.lost || wrong != x.wrong {
			t.Errorf("%s: lost %d, wrong %d; want %d and %d", name, lost, wrong, x.lost, x.wrong)
		}
	}
}
