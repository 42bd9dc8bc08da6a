package member

import (
	"context"
	"crypto/x509"
	"errors"
	"log/slog"
	"testing"
	"time"

	"vigie/cluster/member/pki"
	"vigie/cluster/member/transport"
	"vigie/cluster/replica/replicatest"
	"vigie/internal/testkit"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

var must = testkit.Must

// startLeader returns the Service of a cluster's only voter. No other member ever answers.
func startLeader(t *testing.T) (*Service, *replicatest.Leader) {
	t.Helper()
	l := replicatest.Start(t)
	directory, err := LoadDirectory(l.Dir, l.Registry, l.ID.Node, nil)
	must(t, err)
	s := &Service{
		Log: slog.New(slog.DiscardHandler), ID: l.ID, Replica: l.Replica, Directory: directory, ClusterAddr: "n0:1",
		Now: time.Now, LatestTime: time.Now, Propose: l.Propose, ApplyAsLeader: l.Propose, Linearizable: l.Linearizable,
		SettleTerm:  func(ctx context.Context, _ uint64) error { return l.Linearizable(ctx) },
		AskProgress: func(context.Context, watchlist.NodeID) (Progress, error) { return Progress{}, watchlist.ErrMemberAway },
	}
	return s, l
}

func makeToken(t *testing.T, s *Service, role watchlist.NodeRole) pki.Token {
	t.Helper()
	text, err := s.NewToken(t.Context(), role, 0)
	must(t, err)
	tok, err := pki.ParseToken(text)
	must(t, err)
	return tok
}

func makeRequest(t *testing.T, tok pki.Token) JoinRequest {
	t.Helper()
	key, err := pki.NewKey()
	must(t, err)
	csr, err := pki.NewRequest(key)
	must(t, err)
	return JoinRequest{Secret: tok.Secret, Request: csr, Role: tok.Role, Name: "n1", Level: command.Level}
}

// TestLostAnswerToAJoin: a new node that asks again, since no answer came, is the same member; to
// anybody else its token is used.
func TestLostAnswerToAJoin(t *testing.T) {
	t.Parallel()
	s, _ := startLeader(t)
	tok := makeToken(t, s, watchlist.NodeVoter)
	req := makeRequest(t, tok)
	var err error
	var got [2]JoinReply
	for i := range got {
		if got[i], err = s.admit(t.Context(), req); err != nil {
			t.Fatal(err)
		}
		leaf, err := x509.ParseCertificate(got[i].Certificate)
		must(t, err)
		if who, err := pki.IdentityOf(leaf); err != nil || who.Node != got[0].Node || got[i].Node != got[0].Node ||
			len(got[i].Roster.Members) != 2 {
			t.Errorf("answer %d makes it %s of %d members, with a certificate of %s, %v", i, got[i].Node, len(got[i].Roster.Members),
				who.Node, err)
		}
	}
	if _, err := s.admit(t.Context(), makeRequest(t, tok)); !errors.Is(err, transport.ErrTokenRefused) {
		t.Errorf("another node with its token: %v", err)
	}
	must(t, s.Remove(t.Context(), got[0].Node))
	if _, err := s.admit(t.Context(), req); !errors.Is(err, transport.ErrTokenRefused) {
		t.Errorf("once it was removed: %v", err)
	}
}

func TestRefusedJoinKeepsItsToken(t *testing.T) {
	t.Parallel()
	s, _ := startLeader(t)
	good := makeRequest(t, makeToken(t, s, watchlist.NodeNonvoter))
	for want, change := range map[error]func(*JoinRequest){
		transport.ErrOlderRelease: func(r *JoinRequest) { r.Level-- },
		transport.ErrAddressTaken: func(r *JoinRequest) { r.ClusterAddr = s.ClusterAddr },
		transport.ErrTokenRefused: func(r *JoinRequest) { r.Role = watchlist.NodeVoter },
	} {
		bad := good
		change(&bad)
		if _, err := s.admit(t.Context(), bad); !errors.Is(err, want) {
			t.Errorf("%v, want %v", err, want)
		}
	}
	_, err := s.admit(t.Context(), good)
	must(t, err)
}

func TestRaftFollowsTheRecords(t *testing.T) {
	t.Parallel()
	s, l := startLeader(t)
	expect := func(when string, servers int) {
		t.Helper()
		must(t, s.Reconcile(t.Context()))
		if len(l.Servers()) != servers || l.HasOtherVoter() {
			t.Fatalf("%s: raft has %v, want %d servers and one voter", when, l.Servers(), servers)
		}
	}
	joined, err := s.admit(t.Context(), makeRequest(t, makeToken(t, s, watchlist.NodeNonvoter)))
	must(t, err)
	expect("admitted", 1)

	hello := announcement{Node: joined.Node, Name: "n1", ClusterAddr: "n1:1"}
	_, err = s.serveAnnounce(t.Context(), hello)
	must(t, err)
	expect("announced", 2)

	must(t, s.Promote(t.Context(), joined.Node))
	if m, err := l.Registry.Member(joined.Node); err != nil || m.Role != watchlist.NodeVoter || m.ClusterAddr != "n1:1" {
		t.Errorf("its record: %+v, %v", m, err)
	}
	expect("promoted, but silent", 2)
	if err := s.Remove(t.Context(), l.ID.Node); err == nil {
		t.Error("the last voter was removed")
	}

	l.MustApply(t, command.MemberDrop{ID: joined.Node})
	expect("dropped", 1)
	if _, err := s.serveAnnounce(t.Context(), hello); !IsRefusal(err) {
		t.Errorf("the announcement of a former member: %v", err)
	}
}
