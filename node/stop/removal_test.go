package stop

import (
	"context"
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"testing"
	"testing/synctest"
	"time"

	"vigie/watchlist"
	"vigie/watchlist/command"
)

// muxTransport serves a client's requests in memory.
type muxTransport struct{ mux *http.ServeMux }

func (m muxTransport) RoundTrip(req *http.Request) (*http.Response, error) {
	defer req.Body.Close()
	recorder := httptest.NewRecorder()
	m.mux.ServeHTTP(recorder, httptest.NewRequest(req.Method, req.URL.String(), io.Reader(req.Body)))
	return recorder.Result(), nil
}

// TestOnlyARecordedRemovalErases has a node with a hit's traveller ask a member that holds a copy, or none.
func TestOnlyARecordedRemovalErases(t *testing.T) {
	cases := []struct {
		name                                         string
		isRecorded, hasLeader, isMemberCutOff        bool
		memberHolds, isCorrected, isHidden, isErased bool
	}{
		{name: "merely cut off", memberHolds: true},
		{name: "in a living majority", isRecorded: true, hasLeader: true, memberHolds: true},
		{name: "told by a member without a quorum", isRecorded: true, isMemberCutOff: true, memberHolds: true},
		{name: "removed", isRecorded: true, memberHolds: true, isHidden: true, isErased: true},
		{name: "removed with the only copy", isRecorded: true, isHidden: true},
		{name: "removed with the only correction", isRecorded: true, memberHolds: true, isCorrected: true, isHidden: true},
	}
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				node, member := newPost(t), newPost(t)
				traveller := watchlist.Traveller{Names: []string{"Specimen Voyageur"}}
				sent := &watchlist.Attachment{Record: recordID, At: searchedAt, Traveller: traveller}
				if c.memberHolds {
					must(t, member.Store.put(sent))
				}
				if c.isCorrected {
					sent.Correction = &watchlist.Correction{At: searchedAt + hour, Traveller: traveller}
				}
				must(t, node.Store.put(sent))

				asked := &Removals{Referrals: member.Referrals, Linearizable: func(context.Context) error { return nil }}
				asked.FormerLogs = func() ([]command.FormerLog, error) { return []command.FormerLog{{Node: "another"}}, nil }
				if c.isRecorded {
					asked.FormerLogs = func() ([]command.FormerLog, error) { return []command.FormerLog{{Node: "leaver"}}, nil }
				}
				if c.isMemberCutOff {
					asked.Linearizable = func(context.Context) error { return watchlist.ErrNoLeader }
				}
				join := http.NewServeMux()
				asked.Register(http.NewServeMux(), join)
				node.Others = func() []watchlist.Member { return []watchlist.Member{{ID: "member"}} }
				runFor := func(hasLeader bool) {
					ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
					defer cancel()
					asking := &Removals{
						Referrals: node.Referrals, Self: "leaver", ElectionWait: 3 * time.Second,
						Connected:    func() bool { return hasLeader },
						Linearizable: func(context.Context) error { return nil },
						PinnedClient: func() (*http.Client, func()) { return &http.Client{Transport: muxTransport{join}}, func() {} },
					}
					asking.Run(ctx)
					node.restart()
				}

				runFor(c.hasLeader)
				_, err := node.Store.get(recordID)
				if isErased := errors.Is(err, watchlist.ErrNotFound); isErased != c.isErased || node.Store.isRemoved() != c.isHidden {
					t.Fatalf("erased: %v, hidden: %v", isErased, node.Store.isRemoved())
				}
				if !c.isHidden {
					return
				}
				shown, state, err := node.Attachment(t.Context(), &watchlist.Adjudication{ID: recordID})
				if shown != nil || state != watchlist.AttachmentUnreachable || err != nil {
					t.Errorf("a removed node shows %v, %v, %v", shown, state, err)
				}
				if err := node.Store.put(sent); !errors.Is(err, errRemoved) {
					t.Errorf("a removed node takes a traveller: %v", err)
				}
				runFor(true)
				if node.Store.isRemoved() {
					t.Error("a node that a quorum counts in still hides its travellers")
				}
			})
		})
	}
}

// stalledMember takes a request and never answers.
type stalledMember struct{}

func (m stalledMember) Client() *http.Client     { return &http.Client{Transport: m} }
func (m stalledMember) BulkClient() *http.Client { return m.Client() }

func (stalledMember) RoundTrip(req *http.Request) (*http.Response, error) {
	defer req.Body.Close()
	if _, err := io.Copy(io.Discard, req.Body); err != nil {
		return nil, err
	}
	<-req.Context().Done()
	return nil, req.Context().Err()
}

// TestRemovalWaitsForASlowHandover: a member that is still sending is not removed, and one that has fallen silent holds nothing up.
func TestRemovalWaitsForASlowHandover(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		removals := &Removals{Referrals: newPost(t).Referrals, Self: "member"}
		removals.Register(http.NewServeMux(), http.NewServeMux())
		removals.Net = stalledMember{}
		removals.Others = func() []watchlist.Member { return []watchlist.Member{{ID: "leaver"}} }

		removals.Reachable = func(watchlist.NodeID) bool { return true }
		if _, err := removals.Prepare(t.Context(), "leaver"); !errors.Is(err, watchlist.ErrHandingOver) {
			t.Errorf("while it sends: %v", err)
		}

		removals.Reachable = func(watchlist.NodeID) bool { return false }
		awaitErasure, err := removals.Prepare(t.Context(), "leaver")
		must(t, err)
		if got := awaitErasure(t.Context()); got != watchlist.TravellersUnconfirmed {
			t.Errorf("once it is silent: %s", got)
		}
	})
}

// TestAMissedQuestionIsNoKeptTraveller has a member tell of the removal, and lose its leader before it is asked about the files.
func TestAMissedQuestionIsNoKeptTraveller(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		node, member := newPost(t), newPost(t)
		traveller := watchlist.Traveller{Names: []string{"Specimen Voyageur"}}
		sent := &watchlist.Attachment{Record: recordID, At: searchedAt, Traveller: traveller}
		must(t, node.Store.put(sent))
		must(t, member.Store.put(sent))

		questions := 0
		asked := &Removals{Referrals: member.Referrals}
		asked.FormerLogs = func() ([]command.FormerLog, error) { return []command.FormerLog{{Node: "leaver"}}, nil }
		asked.Linearizable = func(context.Context) error {
			questions++
			if questions == 2 {
				return watchlist.ErrNoLeader
			}
			return nil
		}
		join := http.NewServeMux()
		asked.Register(http.NewServeMux(), join)

		node.Others = func() []watchlist.Member { return []watchlist.Member{{ID: "member"}} }
		leaving := &Removals{
			Referrals: node.Referrals, Self: "leaver", ElectionWait: 3 * time.Second, Connected: func() bool { return false },
			PinnedClient: func() (*http.Client, func()) { return &http.Client{Transport: muxTransport{join}}, func() {} },
		}
		leaving.Register(http.NewServeMux(), http.NewServeMux())
		awaitErasure, err := leaving.Prepare(t.Context(), "leaver")
		must(t, err)
		go leaving.Run(t.Context())
		if got := awaitErasure(t.Context()); got != watchlist.TravellersErased {
			t.Errorf("the removal says %s", got)
		}
	})
}
