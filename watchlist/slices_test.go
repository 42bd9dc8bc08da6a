package watchlist_test

import (
	"slices"
	"strconv"
	"testing"

	"vigie/watchlist"
)

func isEven(n int) bool { return n%2 == 0 }

// An empty result must be nil: encodings tell nil from an empty list.
func TestMapAndFilterReturnNilForNothing(t *testing.T) {
	if got := watchlist.Map([]int{}, strconv.Itoa); got != nil {
		t.Errorf("Map = %#v", got)
	}
	if got := watchlist.Filter([]int{1, 3}, isEven); got != nil {
		t.Errorf("Filter = %#v", got)
	}
}

func TestListHelpersKeepOrderAndArgument(t *testing.T) {
	list := []int{1, 4, 3, 2}
	if got := watchlist.Map(list, strconv.Itoa); !slices.Equal(got, []string{"1", "4", "3", "2"}) {
		t.Errorf("Map = %v", got)
	}
	if got := watchlist.Filter(list, isEven); !slices.Equal(got, []int{4, 2}) {
		t.Errorf("Filter = %v", got)
	}
	if got := watchlist.Count(list, isEven); got != 2 {
		t.Errorf("Count = %d", got)
	}
	if got := watchlist.AppendMissing(list, 5, 4, 5); !slices.Equal(got, []int{1, 4, 3, 2, 5}) {
		t.Errorf("AppendMissing = %v", got)
	}
	if !slices.Equal(list, []int{1, 4, 3, 2}) {
		t.Errorf("the argument is now %v", list)
	}
}

func TestFindAndLast(t *testing.T) {
	pointsToEven := func(n *int) bool { return isEven(*n) }
	list, odd := []int{1, 4, 3, 2}, []int{1, 3}
	if got, found := watchlist.Find(list, isEven); got != 4 || !found {
		t.Errorf("Find = %d, %v", got, found)
	}
	if _, found := watchlist.Find(odd, isEven); found || watchlist.FindOrZero(odd, isEven) != 0 {
		t.Error("an odd list has an even number")
	}
	if watchlist.FindPointer(list, pointsToEven) != &list[1] || watchlist.FindPointer(odd, pointsToEven) != nil {
		t.Error("FindPointer points elsewhere")
	}
	if watchlist.Last(list) != 2 || watchlist.Last([]int(nil)) != 0 {
		t.Error("Last returns another element")
	}
}

func TestTryMapStopsAtAnError(t *testing.T) {
	if got, err := watchlist.TryMap([]string{"1", "2"}, strconv.Atoi); err != nil || !slices.Equal(got, []int{1, 2}) {
		t.Errorf("TryMap = %v, %v", got, err)
	}
	if got, err := watchlist.TryMap([]string{"1", "x"}, strconv.Atoi); err == nil || got != nil {
		t.Errorf("TryMap with a fault = %v, %v", got, err)
	}
}

func TestFlatMapReturnsNilForNothing(t *testing.T) {
	repeat := func(n int) []int { return slices.Repeat([]int{n}, n) }
	if got := watchlist.FlatMap([]int{2, 0, 1}, repeat); !slices.Equal(got, []int{2, 2, 1}) || watchlist.FlatMap([]int{0}, repeat) != nil {
		t.Errorf("FlatMap = %v", got)
	}
}

func TestMapsAreMadeAndFilled(t *testing.T) {
	m := map[string]int{"zero": 0}
	makeSeven := func() int { return 7 }
	if watchlist.GetOrMake(m, "zero", makeSeven) != 0 || watchlist.GetOrMake(m, "new", makeSeven) != 7 || m["new"] != 7 {
		t.Errorf("the map is %v", m)
	}
	if watchlist.NewSet([]int(nil)) == nil || watchlist.IndexBy([]int{1, 4, 3, 2}, isEven)[true] != 2 {
		t.Error("an empty set is nil, or an index keeps another element than the last")
	}
}
