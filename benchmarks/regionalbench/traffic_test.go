package regionalbench

import (
	"time"

	"vigie/api/client"
	"vigie/matcher/eval"
)

const (
	searches    = 120
	searchPause = 400 * time.Millisecond
)

// measureSearches counts all bytes on the first post's link, from its first search until the home has the audit event of its last.
func (f *fleet) measureSearches() {
	// The first search takes along the events of the post's set-up.
	names := eval.Names(2, searches+1)
	f.searchAtPost(names[0])
	f.awaitSearchesAtHome(1)
	f.link.Store(0)
	for _, name := range names[1:] {
		f.searchAtPost(name)
		time.Sleep(searchPause)
	}
	f.awaitSearchesAtHome(len(names))
	reportAtMost(f.b, float64(f.link.Load())/searches, 400, "B/search")
}

func (f *fleet) searchAtPost(name string) {
	probe := map[string]any{
		"names": []client.ProbeName{{Full: name}}, "birth": client.ProbeBirth{Date: "1984-03-17"},
		"purpose": "border_check", "reason": "entry check",
	}
	f.call(f.posts[0], "POST", "/v1/match", probe, nil)
}

func (f *fleet) awaitSearchesAtHome(want int) {
	must(f.b, eval.Poll(f.b.Context(), time.Second, func() (bool, error) {
		var statistics client.Statistics
		f.call(f.home, "GET", "/v1/statistics?exact=true", nil, &statistics)
		counted := 0
		for _, row := range statistics.Rows {
			if row.AllPosts {
				counted += int(row.Searches)
			}
		}
		return counted >= want, nil
	}))
}
