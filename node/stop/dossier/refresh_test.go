package dossier

import (
	"slices"
	"testing"
	"time"

	"vigie/watchlist"
)

func makeRead(minute int64, node, who, operation string, entries ...watchlist.EntryID) line {
	at := time.Unix(minute*60, 0)
	return line{At: at, Node: node, AuditEvent: watchlist.AuditEvent{
		Time: at.UnixMilli(), Principal: who, Operation: operation, Outcome: "ok", Entries: entries,
	}}
}

func TestOnlyRepeatedReadsOfQueuesAreRefreshes(t *testing.T) {
	const queue = "listAdjudications"
	var got []int
	for _, l := range foldRefreshes([]line{
		makeRead(1, "n1", "awa", queue, "a"), makeRead(4, "n1", "awa", queue, "a"), makeRead(8, "n1", "awa", queue, "a"),
		makeRead(8, "n1", "modou", queue, "a"),
		makeRead(8, "n2", "awa", queue, "a"),
		makeRead(8, "n1", "awa", "getAdjudication", "a"),
		makeRead(8, "n1", "awa", "getEntry", "a"),
		makeRead(8, "n1", "awa", "getEntry", "a"),
		makeRead(9, "n1", "awa", queue, "a", "a"),
		makeRead(9, "n1", "awa", queue, "b", "a"), makeRead(13, "n1", "awa", queue, "b"),
		makeRead(15, "n1", "awa", queue, "a"),
	}) {
		got = append(got, l.Refreshes)
	}
	if want := []int{2, 0, 0, 0, 0, 0, 0, 1, 0}; !slices.Equal(got, want) {
		t.Errorf("refreshes by line: %v, want %v", got, want)
	}
}

func TestTrailStopsWhereANodeCutItsAnswer(t *testing.T) {
	lines := []line{makeRead(1, "n1", "awa", "getEntry"), makeRead(2, "n2", "awa", "getEntry"), makeRead(3, "n2", "awa", "getEntry")}
	gaps := []gap{{Node: "n2", Reason: gapCut}, {Node: "n3", Reason: "unreachable"}}
	first := cutTrail(slices.Clone(lines), gaps, 600_000)
	if first.NextUntil != 120_001 || len(first.Lines) != 1 || !slices.Equal(first.Gaps, gaps[1:]) {
		t.Errorf("first page: %+v", first)
	}
	if stuck := cutTrail(lines[:2], gaps, first.NextUntil); stuck.NextUntil != 0 || len(stuck.Lines) != 2 || len(stuck.Gaps) != 2 {
		t.Errorf("a cut that no request can pass must be told: %+v", stuck)
	}
}
