package fsm_test

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed/feedtest"
)

// TestPostCopiesNotes: what a post has stored reads back as the home sent it, so that their marks agree.
func TestPostCopiesNotes(t *testing.T) {
	o := newOne(t)
	o.want(command.OK, command.LevelPut{Version: command.LifecycleLevel})
	entry := feedtest.Person("SEN", 1).ID
	clearance := watchlist.PostNote{Clearance: &watchlist.Clearance{
		Entry: entry, By: watchlist.ByHome, Until: o.now + 60_000, ByOwner: true,
	}}
	decoy := watchlist.PostNote{Decoy: entry}
	family := watchlist.PostNote{Family: &watchlist.FamilyChange{Number: 4, Kind: watchlist.FamilyAdd, Spellings: []string{"Wx", "Qu"}}}
	joined := watchlist.PostNote{Family: &watchlist.FamilyChange{Number: 9, Kind: watchlist.FamilyExtend, Change: 4}}
	all := []watchlist.PostNote{clearance, decoy, family, joined}
	check := func(body command.Body, want ...watchlist.PostNote) {
		t.Helper()
		o.want(command.OK, body)
		notes, err := o.reg.PostNotes()
		must(t, err)
		got := slices.Concat(notes.Groups[:]...)
		slices.SortFunc(got, func(a, b watchlist.PostNote) int { return strings.Compare(a.Key(), b.Key()) })
		if !reflect.DeepEqual(got, want) {
			t.Errorf("got %+v, want %+v", got, want)
		}
	}
	o.want(command.NotFound, command.HomeNotes{Put: all})
	check(command.HomePut{Home: watchlist.Home{Feed: string(toKidira), Post: "kidira", Addresses: []string{"home.example:8445"}}})
	check(command.HomeNotes{Drop: all, Put: all}, all...)
	check(command.HomeNotes{Put: all}, all...)
	check(command.CanaryPut{Canary: watchlist.Canary{Entry: entry}, Drop: true}, all...)
	check(command.HomeNotes{Drop: []watchlist.PostNote{family}}, clearance, decoy)
	o.now += 60_000
	check(command.HomeNotes{}, decoy)
	check(command.HomeNotes{Put: []watchlist.PostNote{clearance, joined}}, decoy)
}
