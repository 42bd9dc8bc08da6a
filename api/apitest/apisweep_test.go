package apitest

import (
	"maps"
	"slices"
	"strings"
	"testing"
)

func TestNoOperationIsInTwoRows(t *testing.T) {
	isSeen := map[string]bool{}
	for _, row := range matrix {
		for operation := range strings.FieldsSeq(row.operations) {
			if isSeen[operation] {
				t.Errorf("%s is in two rows", operation)
			}
			isSeen[operation] = true
		}
	}
	if _, isListed := FindRoles("get"); isListed {
		t.Error("a part of an operation's id counts as listed")
	}
}

type errorCounter struct {
	testing.TB
	errors int
}

func (c *errorCounter) Errorf(string, ...any) { c.errors++ }

func TestEveryPlantedValueIsSentAndFound(t *testing.T) {
	sent := slices.Concat(ListPlantedBodies(), ListPlantedQueries(), slices.Collect(maps.Values(MakePlantedHeaders())))
	counter := &errorCounter{TB: t}
	CheckNotRepeated(counter, "the requests", strings.Join(sent, "\n"))
	if counter.errors != len(planted) {
		t.Errorf("found %d of %d planted values", counter.errors, len(planted))
	}
	CheckNotRepeated(t, "a harmless text", "no such entry")
}
