//go:build e2e

package e2e

import (
	"fmt"
	"maps"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"time"

	"vigie/watchlist/command"
)

// This file says how an answer may differ from the one that a release gave.

// notStored matches the fields that are made for each answer: the state of the node, places in its log, signatures and sentences.
var notStored = regexp.MustCompile(`\.(stamp|age_ms|issued_at|place|receipt|en|fr|pt)$|/referrals \.version$|/country \.request$`)

// changedRule is a rule of the present that reads the data of the releases below a feature level otherwise than they did, on purpose.
type changedRule struct {
	level  uint16
	effect *regexp.Regexp
}

var changedRules = []changedRule{
	// A clearance lets its holder pass. At first it only marked the candidate.
	{command.EndingsLevel, regexp.MustCompile(`\(cleared\) /v1/match `)},
	// Nobody waits on an alert that has ended.
	{command.EndingsLevel, regexp.MustCompile(`ended while waiting\) .*\.(status|awaits|keep_until) `)},
	// A corrected identity voids the confirmations.
	{command.StopsLevel, regexp.MustCompile(`\(corrected\) /v1/adjudications/.*\.(status|decided_at|keep_until) `)},
	// An ending without a kind releases no prisoner.
	{command.LifecycleLevel, regexp.MustCompile(`\.attention is call_owner, and was release`)},
	// The officer's list follows these rules too.
	{command.LifecycleLevel, regexp.MustCompile(`/referrals \.items\[\d+]\.(status|awaits) `)},
	// A post lists its referrals without a link. At first it had to ask its home.
	{command.LifecycleLevel, regexp.MustCompile(`^post \(\) /v1/me/referrals \.items is .*, and was \[]$`)},
	// An entry's history shows the kind of its ending.
	{command.StopsLevel, regexp.MustCompile(`/changes .*field:end_kind`)},
	// A traveller's papers outlast the alert and a dismissal that was taken back. Those that a release has erased are missing.
	{command.ReversalsLevel, regexp.MustCompile(`ended.*/attachment \.state is \w+, and was erased`)},
	{command.ReversalsLevel, regexp.MustCompile(`reopened.*/attachment \.state is (absent|unreachable), and was erased`)},
	// A stop on an entry that was a mistake is marked so. Its one earlier warning stays.
	{command.FactsLevel, regexp.MustCompile(`warnings is \[map\[kind:specimen .*kind:mistaken .* was \[map\[kind:specimen [^]]*]]]$`)},
}

// listDifferences compares two JSON values at a path. Fields may have been added, and items with an id may have changed places.
func listDifferences(path string, released, now any) (differences []string) {
	if released == nil || notStored.MatchString(path) {
		return nil
	}
	switch released := released.(type) {
	case object:
		if now, ok := now.(object); ok {
			for _, name := range slices.Sorted(maps.Keys(released)) {
				differences = append(differences, listDifferences(path+"."+name, released[name], now[name])...)
			}
			return differences
		}
	case []any:
		if now, ok := now.([]any); ok && len(now) == len(released) {
			if strings.HasSuffix(path, "/referrals .items") {
				released, now = sortByID(released), sortByID(now)
			}
			for i := range released {
				differences = append(differences, listDifferences(fmt.Sprintf("%s[%d]", path, i), released[i], now[i])...)
			}
			return differences
		}
	}
	if reflect.DeepEqual(released, now) || isSameDay(path, released, now) {
		return nil
	}
	return []string{fmt.Sprintf("%s is %v, and was %v", path, now, released)}
}

func sortByID(items []any) []any {
	return slices.SortedFunc(slices.Values(items), func(a, b any) int {
		return strings.Compare(fmt.Sprint(a.(object)["id"]), fmt.Sprint(b.(object)["id"]))
	})
}

// isSameDay accepts the times that move when a node builds a record again, or checks it against the list.
func isSameDay(path string, released, now any) bool {
	before, errBefore := time.Parse(time.RFC3339, fmt.Sprint(released))
	after, errAfter := time.Parse(time.RFC3339, fmt.Sprint(now))
	mayMove := strings.HasSuffix(path, ".changed_at") || strings.HasSuffix(path, ".keep_until")
	return mayMove && errBefore == nil && errAfter == nil && after.Sub(before).Abs() < 24*time.Hour
}
