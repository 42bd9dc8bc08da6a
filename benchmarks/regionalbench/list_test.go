package regionalbench

import (
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/clustertest"
)

// listRepeats is how often each request is timed on each list.
const listRepeats = 201

// BenchmarkList compares a sorted page and an unchanged poll on the country's list with the same on a tenth of it. Each list has a node
// of its own, since a round between voters would hide the work. They take turns, so that a busy moment strikes them alike.
func BenchmarkList(b *testing.B) {
	b.ReportMetric(0, "ns/op")
	short, long := startList(b, *entryCount/10), startList(b, *entryCount)
	for _, name := range slices.Sorted(maps.Keys(long)) {
		var times [2][]float64
		for range listRepeats {
			times[0] = append(times[0], short[name]())
			times[1] = append(times[1], long[name]())
		}
		slices.Sort(times[0])
		slices.Sort(times[1])
		before, after := times[0][listRepeats/2], times[1][listRepeats/2]
		b.Logf("%s: %.2f ms, then %.2f ms", name, before, after)
		reportAtMost(b, after/before, 2, name+"-ratio")
	}
}

// startList starts a node with so many entries, and returns tasks that give their time in milliseconds.
func startList(b *testing.B, size int) map[string]func() float64 {
	c := &homeCountry{b: b, home: startCluster(b, clustertest.Options{Nodes: 1})}
	c.importEntries(size)
	(&history{homeCountry: c}).awaitRest()
	read := func(query string) (page client.EntryList, millis float64) {
		began := time.Now()
		c.call(c.home, "GET", "/v1/entries?"+query, nil, &page)
		return page, 1000 * time.Since(began).Seconds()
	}
	changes := &client.ListChanges{Cursor: "start", More: true}
	for changes.More {
		page, _ := read("limit=500&since=" + changes.Cursor)
		changes = page.Changes
	}
	return map[string]func() float64{
		"sorted-page": func() float64 {
			page, millis := read(fmt.Sprint("sort=name&status=active&limit=50&offset=", size/2))
			if *page.Total != size || len(page.Items) != 50 {
				b.Fatalf("%d entries of %d, want 50 of %d", len(page.Items), *page.Total, size)
			}
			return millis
		},
		"unchanged-poll": func() float64 {
			page, millis := read("since=" + changes.Cursor)
			if changes = page.Changes; len(changes.Entries) > 0 {
				b.Fatal("an entry has changed")
			}
			return millis
		},
	}
}
