package fsm_test

import (
	"fmt"
	"testing"

	"vigie/cluster/fsm"
	"vigie/watchlist/command"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	"github.com/hashicorp/raft"
)

// TestGroupLikeAlone: commands of a group have the results that they have one after the
// other, idempotency and refusals included, and nodes that cut the log otherwise agree.
func TestGroupLikeAlone(t *testing.T) {
	key := newKey(t)
	alone, together := newJournal(t, key), newJournal(t, key)
	alone.add(setupBody())
	together.add(setupBody())
	together.now = alone.now
	var commands [][]byte
	for i := range 300 {
		body := create(i * 7 % 40)
		if i%3 > 0 {
			body.Op, body.IfRevision = command.OpReplace, uint64(i%4)
		}
		if i%11 == 0 {
			body.Entry.Offence = ""
		}
		env := command.New(fmt.Sprint("actor", i%2), body)
		if i%5 == 0 {
			env.IdemKey, env.IdemHash = fmt.Sprint("key", i%20), []byte{byte(i % 2)}
		}
		b, err := env.Encode()
		must(t, err)
		commands = append(commands, b)
		alone.now = together.now
		alone.addAs(env.Actor, env.IdemKey, env.IdemHash, body)
	}
	for i := 0; i < len(commands); {
		n := min(1+i%9, len(commands)-i)
		data, err := fsm.SealGroup(key, commands[i:i+n], together.now)
		must(t, err)
		together.last++
		together.logs = append(together.logs, &raft.Log{Index: together.last, Term: 1, Type: raft.LogCommand, Data: data})
		i += n
	}
	a, b, c := newNode(t, t.TempDir(), key), newNode(t, t.TempDir(), key), newNode(t, t.TempDir(), key)
	defer a.close()
	defer b.close()
	defer c.close()
	want := a.apply(alone.logs...)[1:]
	var got []command.Result
	for _, r := range b.apply(together.logs...)[1:] {
		for _, one := range r.Items {
			if one.Index != r.Index && !one.Replayed {
				t.Fatalf("index %d in a group at %d", one.Index, r.Index)
			}
		}
		got = append(got, r.Items...)
	}
	if d := cmp.Diff(want, got, cmpopts.IgnoreFields(command.Result{}, "Index")); d != "" {
		t.Error(d)
	}
	codes := map[command.Code]int{}
	replayed := 0
	for _, r := range got {
		codes[r.Code]++
		if r.Replayed {
			replayed++
		}
	}
	if len(codes) < 4 || replayed == 0 {
		t.Errorf("the commands are too tame: %v, %d replayed", codes, replayed)
	}
	for _, l := range together.logs {
		c.apply(l)
	}
	if b.fsm.StateHash() != c.fsm.StateHash() {
		t.Error("nodes that cut the log otherwise have other states")
	}
	for i := range 40 {
		x, errX := a.reg.Entry(entryID(i))
		y, errY := b.reg.Entry(entryID(i))
		if d := cmp.Diff(x, y); d != "" || (errX == nil) != (errY == nil) {
			t.Errorf("entry %d: %s %v %v", i, d, errX, errY)
		}
	}
	if d := cmp.Diff(a.index.revisions, b.index.revisions, cmpopts.EquateEmpty()); d != "" {
		t.Error(d)
	}
	if err := b.reg.Verify(t.Context()); err != nil {
		t.Error(err)
	}
}
