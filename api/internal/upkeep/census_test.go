package upkeep

import (
	"testing"

	"vigie/api/client"
	"vigie/api/internal/access"
	"vigie/api/internal/wire"
	"vigie/node/search"
	"vigie/watchlist"
)

func TestCensusIsSummedByOwner(t *testing.T) {
	centif, customs := watchlist.Origin{Country: "SEN", Authority: "CENTIF"}, watchlist.Origin{Country: "SEN", Authority: "Douanes"}
	got := sumCensus(search.AlertCensus{At: 1, Groups: map[search.AlertGroup]search.AlertTally{
		{Owner: centif}:                           {Always: 10, Never: 2, Displaced: 2, LastChange: 30},
		{Owner: customs, Unchanged: true}:         {AfterQuestion: 3, WithDocument: 1, Displaced: 1, LastChange: 20},
		{Owner: customs, Public: true}:            {Always: 7, LastChange: 40},
		{Owner: watchlist.Origin{Country: "GMB"}}: {Never: 5, LastChange: 50},
	}}, "SEN", access.Visibility{})
	want := client.AlertCounts{
		Own:         client.AlertTally{Always: 10, AfterQuestion: 3, WithDocument: 1, Never: 2},
		PublicLists: client.AlertTally{Always: 7}, Partners: client.AlertTally{Never: 5},
		Unchanged: client.AlertTally{AfterQuestion: 3, WithDocument: 1}, Displaced: 3, LastChange: 30, CountedAt: wire.TimeAt(1),
	}
	if got != want {
		t.Errorf("%+v, want %+v", got, want)
	}
}
