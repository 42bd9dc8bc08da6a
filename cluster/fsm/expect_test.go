package fsm_test

import (
	"maps"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"vigie/cluster/registry"
	"vigie/watchlist/command"
)

// successor is the state of one node as the next one of another, which may build its
// indexes ahead.
func successor(t *testing.T, of, to *node, ahead bool) *registry.Successor {
	t.Helper()
	return successorIn(t, of, to, ahead, func([]registry.Record) {})
}

// successorIn is successor, its records in another order.
func successorIn(t *testing.T, of, to *node, ahead bool, order func([]registry.Record)) *registry.Successor {
	t.Helper()
	next, err := to.reg.Prepare()
	must(t, err)
	if index, _, _ := of.reg.Position(); ahead {
		to.fsm.BuildAhead(next, index, "SEN")
	}
	v, err := of.reg.View()
	must(t, err)
	defer func() { _ = v.Close() }()
	var records []registry.Record
	for r, err := range v.Records() {
		must(t, err)
		records = append(records, r)
	}
	order(records)
	for _, r := range records {
		must(t, next.Add(r))
	}
	must(t, next.Finish(v.State()))
	return next
}

// TestExpectedState: a state that was made into a registry beforehand is taken over without
// reading the snapshot, if it is the snapshot's; another one is dropped.
func TestExpectedState(t *testing.T) {
	o := newOne(t)
	for i := range 20 {
		o.want(command.OK, create(i))
	}
	earlier := o.persist()
	b := newNode(t, t.TempDir(), o.node.cluster)
	defer b.close()
	b.fsm.Expect(successor(t, o.node, b, false))
	if err := b.fsm.Restore(reader(earlier[:200])); err != nil { // the header and its seal
		t.Fatal(err)
	}
	same := func(entries int) {
		t.Helper()
		index, hash := o.fsm.Stamp()
		if i, h := b.fsm.Stamp(); i != index || h != hash || b.reg.Count() != entries || len(b.index.revisions) != entries {
			t.Errorf("at %d with %d entries, %d in the index; want %d with %d", i, b.reg.Count(), len(b.index.revisions), index, entries)
		}
		if err := b.reg.Verify(t.Context()); err != nil {
			t.Error(err)
		}
	}
	same(20)
	b.fsm.Expect(successor(t, o.node, b, false))
	o.want(command.OK, create(20))
	must(t, b.fsm.Restore(reader(o.persist())))
	same(21)
	b.fsm.Expect(nil)
	if files, err := os.ReadDir(filepath.Dir(b.path)); err != nil || len(files) != 1 {
		t.Errorf("%d files left, %v", len(files), err)
	}
	b.close()
	b.open()
	same(21)
}

// TestIndexesBuiltAhead: indexes that were built while a state was written are not built
// again when it is taken over; whatever comes in its place, they show the registry.
func TestIndexesBuiltAhead(t *testing.T) {
	o := newOne(t)
	for i := range 600 { // several runs
		o.want(command.OK, create(i))
	}
	for name, c := range map[string]struct {
		then  func(b *node, next *registry.Successor) error
		once  bool // the index is built once
		order func([]registry.Record)
	}{
		"taken over": {then: func(b *node, next *registry.Successor) error { b.fsm.Expect(next); return nil }, once: true},
		"an entry behind the rest": {then: func(b *node, next *registry.Successor) error { b.fsm.Expect(next); return nil }, order: func(all []registry.Record) {
			at := slices.IndexFunc(all, func(r registry.Record) bool { return r.Bucket == registry.BucketEntries })
			first := all[at]
			copy(all[at:], all[at+1:])
			all[len(all)-1] = first
		}},
		"given up": {then: func(_ *node, next *registry.Successor) error { return next.Drop() }},
		"another snapshot": {then: func(b *node, next *registry.Successor) error {
			b.fsm.Expect(next)
			o.want(command.OK, create(1000+len(o.index.revisions)))
			return nil
		}},
		"a log": {then: func(b *node, next *registry.Successor) error {
			b.apply(o.logs[0])
			if len(b.index.revisions) != 0 {
				t.Errorf("the index shows %d entries of a state that is not there", len(b.index.revisions))
			}
			return next.Drop()
		}},
	} {
		t.Run(name, func(t *testing.T) {
			if c.order == nil {
				c.order = func([]registry.Record) {}
			}
			b := newNode(t, t.TempDir(), o.node.cluster)
			defer b.close()
			before := b.index.rebuilds
			must(t, c.then(b, successorIn(t, o.node, b, true, c.order)))
			must(t, b.fsm.Restore(reader(o.persist())))
			b.fsm.Expect(nil)
			index, hash := o.fsm.Stamp()
			if i, h := b.fsm.Stamp(); i != index || h != hash || b.index.applied != index || !maps.Equal(b.index.revisions, o.index.revisions) {
				t.Errorf("at %d with %d entries in the index, want %d with %d", i, len(b.index.revisions), index, len(o.index.revisions))
			}
			if got := b.index.rebuilds - before; c.once && got != 1 {
				t.Errorf("the index was built %d times", got)
			}
			b.apply(o.add(create(5000 + len(o.index.revisions)))) // it goes on
			o.apply(o.logs[len(o.logs)-1])
			if !maps.Equal(b.index.revisions, o.index.revisions) {
				t.Error("the index does not follow any more")
			}
		})
	}
}
