package cli

import (
	"encoding/json"
	"encoding/pem"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"vigie/api/client"
	"vigie/internal/testkit"
)

// fakeVoter is ready until it is dying: then it takes one more request, and breaks off without an answer.
type fakeVoter struct {
	*httptest.Server
	isDying, isDead atomic.Bool
	writes          atomic.Int32
}

func startVoter(t *testing.T, others ...client.OtherNode) *fakeVoter {
	v := new(fakeVoter)
	v.Server = httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method != http.MethodGet {
			v.writes.Add(1)
		}
		if v.isDead.Load() || v.isDying.Load() && r.URL.Path != "/health/ready" {
			v.isDead.Store(true)
			panic(http.ErrAbortHandler)
		}
		_ = json.NewEncoder(w).Encode(client.Me{OtherNodes: others})
	}))
	t.Cleanup(v.Close)
	return v
}

// startOffice returns two voters, and what starts a run of vigie whose context file names the first and has learnt of the second.
func startOffice(t *testing.T) (first, second *fakeVoter, run func() (*Env, *strings.Builder)) {
	second = startVoter(t)
	first = startVoter(t, client.OtherNode{Url: second.URL})
	file := filepath.Join(t.TempDir(), "context.json")
	ca := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: first.Certificate().Raw})
	testkit.Must(t, WriteContext(file, Link{Server: first.URL, CA: string(ca), Key: "key"}))
	run = func() (*Env, *strings.Builder) {
		notes := new(strings.Builder)
		env := &Env{ContextFile: file, Err: notes, Getenv: func(string) string { return "" }}
		t.Cleanup(env.CloseConnections)
		return env, notes
	}
	env, _ := run()
	testkit.Must(t, Check(env.Client().GetCluster(t.Context())))
	if link, _ := ReadContext(file); link.Others != second.URL {
		t.Fatalf("the context file has learnt %v", link.Others)
	}
	return first, second, run
}

func TestAWriteThatMayBeDoneGoesToNoOtherVoter(t *testing.T) {
	first, second, run := startOffice(t)
	first.isDying.Store(true)
	env, notes := run()
	err := Check(env.Client().TestAlarm(t.Context()))
	if err == nil || first.writes.Load() != 1 || second.writes.Load() != 0 || !strings.Contains(notes.String(), "whether it was done") {
		t.Fatalf("%d and %d writes: %v\n%s", first.writes.Load(), second.writes.Load(), err, notes)
	}
	env, notes = run()
	testkit.Must(t, Check(env.Client().TestAlarm(t.Context())))
	if first.writes.Load() != 1 || second.writes.Load() != 1 || !strings.Contains(notes.String(), "Going on with "+second.URL) {
		t.Errorf("%d and %d writes:\n%s", first.writes.Load(), second.writes.Load(), notes)
	}
}

func TestAReadGoesOnWhenItsVoterDies(t *testing.T) {
	t.Parallel()
	first, _, run := startOffice(t)
	first.isDying.Store(true)
	env, _ := run()
	testkit.Must(t, Check(env.Client().GetCluster(t.Context())))
}

func TestWhatIsMeantForOneMachineGoesToNoOther(t *testing.T) {
	first, second, run := startOffice(t)
	first.Close()
	env, _ := run()
	errOwn := Check(env.Client().ConfirmClock(t.Context(), client.ClockConfirmation{}))
	env.link.server = first.URL
	if errNamed := Check(env.Client().TestAlarm(t.Context())); errOwn == nil || errNamed == nil || second.writes.Load() > 0 {
		t.Errorf("%v, %v, %d writes", errOwn, errNamed, second.writes.Load())
	}
}
