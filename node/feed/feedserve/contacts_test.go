package feedserve

import (
	"fmt"
	"net/url"
	"strings"
	"testing"
	"time"

	"vigie/cluster/registry"
	"vigie/watchlist"
)

// askAt returns the contact after a request at a Unix time, for a feed of five leaves.
func askAt(last watchlist.PostContact, second int64, query string) watchlist.PostContact {
	values, _ := url.ParseQuery("epoch=1&" + query)
	r := &request{guest: guest{post: &watchlist.EdgePost{Feed: "f"}}, q: values}
	return readContact(r, &registry.Feed{Epoch: 1, Size: 5}, last, false, time.Unix(second, 0))
}

func TestOnlyAChangedContactIsNews(t *testing.T) {
	state := watchlist.PostState{Release: "1.2.0", Disk: "ok"}
	text, mark, _ := EncodePostState(state)
	first := askAt(watchlist.PostContact{}, 1000, "from=5&held=1&clock=1000&state="+text)
	if first.State != state || first.Held != 5 || first.CurrentAt != first.At {
		t.Fatalf("%+v", first)
	}
	same := fmt.Sprintf("from=5&held=1&same=%x", mark)
	for query, want := range map[string]bool{
		same + "&clock=1047": false, same + "&clock=1500": true, same + "&clock=1050&doubt=1": true,
		"from=5&held=1&clock=1050&same=1": true, "from=5&held=1": true,
	} {
		if got := hasChanged(first, askAt(first, 1050, query)); got != want {
			t.Errorf("%s: news is %t", query, got)
		}
	}
	if !hasChanged(first, askAt(first, 2000, same+"&clock=2000")) {
		t.Error("a post that is back is no news")
	}
}

func TestAContactConfirmsOnlyWhatIsHeld(t *testing.T) {
	last := askAt(watchlist.PostContact{}, 1000, "from=3&held=1")
	for query, want := range map[string]uint64{"from=5": 3, "from=5&held=1&quarantine=1": 3, "from=2": 2, "from=4&held=1": 4} {
		if c := askAt(last, 1050, query); c.Held != want || c.CurrentAt != 0 {
			t.Errorf("%s: %+v", query, c)
		}
	}
}

func TestAContactDropsAStateOutOfBounds(t *testing.T) {
	for _, state := range []watchlist.PostState{{Release: "1\n2"}, {Model: strings.Repeat("m", 97)}, {DiskFreePercent: 101}} {
		text, _, _ := EncodePostState(state)
		if c := askAt(watchlist.PostContact{}, 1000, "clock=1000&state="+text); c.HasState() || c.At == 0 {
			t.Errorf("%+v", c)
		}
	}
}

func TestOnlyDigestsOfAddressesAreRecorded(t *testing.T) {
	if c := askAt(watchlist.PostContact{}, 1000, "dials=1z141z3.k2"); c.HomeAddresses != "1z141z3.k2" {
		t.Errorf("the digests are %q", c.HomeAddresses)
	}
	for _, text := range []string{"k2.<b>.k3", strings.Repeat("k2.", 30)} {
		if c := askAt(watchlist.PostContact{}, 1000, "dials="+text); c.HomeAddresses != "" {
			t.Errorf("%q is taken for digests", text)
		}
	}
}
