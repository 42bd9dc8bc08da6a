package clock

import (
	"context"
	"errors"
	"log/slog"
	"os"
	"slices"
	"testing"
	"time"

	"vigie/cluster/member/transport"
	"vigie/cluster/store/datadir"
	"vigie/watchlist"
)

// start lies far from the real time, so that the time server of the test's machine supports no clock here.
var start = time.Date(2001, 3, 1, 12, 0, 0, 0, time.UTC)

// voter is the Service of "a", one of three voters, with clocks that the test sets. The last command is dated start.
type voter struct {
	*Service
	wall     time.Time
	uptime   time.Duration
	peers    map[watchlist.NodeID]Peer
	renewals int
}

func openVoter(t *testing.T) *voter {
	t.Helper()
	v := &voter{wall: start, peers: map[watchlist.NodeID]Peer{}}
	last := func() (int64, error) { return start.UnixMilli(), nil }
	v.Service = &Service{
		Self: "a", Log: slog.New(slog.DiscardHandler), Dir: datadir.Layout(t.TempDir()),
		Founded: start.Add(-30 * day), LastCommand: last, LastStamp: last, PollEvery: time.Second,
		Machine: Machine{
			Now: func() time.Time { return v.wall }, Uptime: func() time.Duration { return v.uptime },
			Boot: "first", MaxDowntime: day, MaxClockJump: 400 * day,
		},
		Voters: func() []watchlist.NodeID { return []watchlist.NodeID{"a", "b", "c"} },
		Peer:   func(id watchlist.NodeID) Peer { return v.peers[id] },
		Renew:  func() { v.renewals++ },
	}
	if err := os.Mkdir(v.Dir.Identity(), 0o700); err != nil {
		t.Fatal(err)
	}
	if err := v.Open(); err != nil {
		t.Fatal(err)
	}
	return v
}

func (v *voter) confirm(at time.Time) error {
	date, err := watchlist.ParsePartialDate(at.Format(time.DateOnly))
	if err != nil {
		return err
	}
	return v.ConfirmClock(date)
}

func TestLeapCountsOnlyOnceConfirmed(t *testing.T) {
	v := openVoter(t)
	v.wall = start.Add(500 * day)
	if err := v.confirm(v.wall); !errors.Is(err, ErrClockJump) {
		t.Errorf("confirming a leap past the limit: %v", err)
	}
	if _, err := StampAlone(v.Dir, v.Machine, start.UnixMilli()); !errors.Is(err, transport.ErrClock) {
		t.Errorf("stamping on the stopped node: %v", err)
	}
	v.wall = start.Add(100 * day)
	if err := v.confirm(start); !errors.Is(err, ErrOtherDate) {
		t.Errorf("confirming another date: %v", err)
	}
	v.Check(t.Context())
	v.Check(t.Context())
	if !v.Now().Equal(start) || ReadDoubt(v.Dir, v.Machine).IsZero() || v.renewals != 1 {
		t.Errorf("in doubt: now %s, stored doubt %v, %d renewals", v.Now(), ReadDoubt(v.Dir, v.Machine), v.renewals)
	}
	if err := v.confirm(v.wall); err != nil {
		t.Fatal(err)
	}
	v.Check(t.Context())
	if !v.Now().Equal(v.wall) || !ReadDoubt(v.Dir, v.Machine).IsZero() || v.renewals != 2 {
		t.Errorf("confirmed: now %s, stored doubt %v, %d renewals", v.Now(), ReadDoubt(v.Dir, v.Machine), v.renewals)
	}
}

func TestWhichVotersEndADoubt(t *testing.T) {
	later := start.Add(100 * day).UnixMilli()
	doubting := Peer{Clock: start.UnixMilli(), ClockDistrusted: true, Doubt: watchlist.ClockDoubt{Machine: later}}
	for name, c := range map[string]struct {
		b, c Peer
		ends bool
	}{
		"nobody answers":                {},
		"two trusted clocks agree":      {b: Peer{Clock: later}, c: Peer{Clock: later}, ends: true},
		"their answers are old":         {b: Peer{Clock: later, HeardAt: -time.Minute}, c: Peer{Clock: later, HeardAt: -time.Minute}},
		"a majority has the same doubt": {b: doubting, ends: true},
		"but one clock has run on":      {b: doubting, c: Peer{Clock: start.UnixMilli()}},
	} {
		v := openVoter(t)
		v.wall = time.UnixMilli(later)
		v.peers["b"], v.peers["c"] = c.b, c.c
		v.HearTimeSources()
		if got := v.ClockDoubt(); got.IsZero() != c.ends {
			t.Errorf("%s: doubt %v", name, got)
		}
	}
}

func TestWrongClockHandsOverToARightOne(t *testing.T) {
	v := openVoter(t)
	right := Peer{Clock: start.Add(time.Hour).UnixMilli()}
	v.peers["b"], v.peers["c"] = right, right
	var fits []bool
	v.HandOver = func(_ context.Context, fit func(int64) bool) error {
		fits = append(fits, fit(right.Clock), fit(start.UnixMilli()))
		return nil
	}
	v.Check(t.Context())
	if !v.IsWrong() || !slices.Equal(fits, []bool{true, false}) {
		t.Errorf("wrong: %v; the others' time and its own fit: %v", v.IsWrong(), fits)
	}
	if offset, problem := v.Status(); offset != -time.Hour.Milliseconds() || problem == "" {
		t.Errorf("status: %d ms, %q", offset, problem)
	}
}

func TestListsAgeByTheClockUntilTheHomeIsHeard(t *testing.T) {
	v := openVoter(t)
	v.wall = start.Add(100 * day)
	if got := v.EstimateTime(); !got.Equal(v.wall) {
		t.Errorf("without the home: %s", got)
	}
	home := start.Add(day)
	v.HearHome(home)
	v.HearHome(time.Unix(1, 0)) // The home's clock battery has died.
	if got := v.EstimateTime(); !got.Equal(home) {
		t.Errorf("with the home: %s", got)
	}
}

func TestDeadBatteryRaisesNoDoubt(t *testing.T) {
	v := openVoter(t)
	v.Now()
	v.wall, v.uptime = time.Unix(0, 0), time.Hour
	if !v.Now().Equal(start.Add(time.Hour)) || !v.IsBehind() || !v.ClockDoubt().IsZero() {
		t.Errorf("now %s, behind %v, doubt %v", v.Now(), v.IsBehind(), v.ClockDoubt())
	}
}

func TestResetFilesOnlySetsBack(t *testing.T) {
	for _, offset := range []time.Duration{-10 * day, 10 * day} {
		v := openVoter(t)
		v.wall = start.Add(offset)
		if err := ResetFiles(v.Dir, v.Machine, false); err != nil {
			t.Fatal(err)
		}
		if doubt := ReadDoubt(v.Dir, v.Machine); doubt.IsZero() != (offset < 0) {
			t.Errorf("a clock that is %s off: doubt %v", offset, doubt)
		}
	}
}
