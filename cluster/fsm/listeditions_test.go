package fsm_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

func newAtLevel(t *testing.T, level uint16) one {
	o := newOne(t)
	o.want(command.OK, command.MemberPut{Member: watchlist.Member{ID: "n1", Role: watchlist.NodeVoter, SPKI: "aa"}})
	o.want(command.OK, command.LevelPut{Version: level})
	return o
}

func (o one) withdrawInBatch(n int) {
	put := command.EntryPut{Op: command.OpWithdraw, IfRevision: 1, Entry: entry(n)}.KeepTermsOnly()
	put.Entry.Status, put.Entry.WithdrawnReason = watchlist.StatusWithdrawn, "gone"
	o.want(command.OK, command.EntryBatch{Batch: "b", Items: []command.EntryPut{put}})
}

func TestUndoListsTheWithdrawnAgain(t *testing.T) {
	o := newAtLevel(t, command.LifecycleLevel)
	for n := 1; n <= 4; n++ {
		put := create(n)
		put.Entry.Faces[0].Photo = watchlist.BlobID(strings.Repeat("ab", 32))
		put.Entry.Documents = []watchlist.Document{{Type: "passport", Number: fmt.Sprint("A0193746", n)}}
		o.want(command.OK, put)
	}
	before, _ := o.reg.Entry(entryID(1))
	for n := 1; n <= 4; n++ {
		o.withdrawInBatch(n)
	}
	o.want(command.OK, command.Erase{Entries: []watchlist.EntryID{entryID(2)}, Reason: "by order"})
	bearer := create(5)
	bearer.Entry.Documents = []watchlist.Document{{Type: "passport", Number: "A01937464"}}
	o.want(command.OK, bearer)

	undo := command.EditionUndo{Undo: command.BatchUndo{Batch: "b", Reason: "cut"}, Superseded: []watchlist.EntryID{entryID(3)}}
	var codes []command.Code
	for _, item := range o.want(command.OK, undo).Items {
		if item.WasWithdrawn {
			codes = append(codes, item.Code)
		}
	}
	if d := cmp.Diff([]command.Code{command.OK, command.NotFound, command.BadTransition, command.Duplicate}, codes); d != "" {
		t.Error(d)
	}
	after, _ := o.reg.Entry(entryID(1))
	before.Revision, before.UpdatedAt = 3, after.UpdatedAt
	if d := cmp.Diff(before, after); d != "" {
		t.Error(d)
	}
}

func TestAPartOfABatchIsUndoneOnce(t *testing.T) {
	o := newAtLevel(t, command.PartsLevel)
	o.want(command.OK, create(1))
	o.want(command.OK, create(2))
	o.want(command.OK, create(3))
	o.withdrawInBatch(1)
	o.withdrawInBatch(2)
	whole := command.BatchUndo{Batch: "b", Reason: "cut"}
	part := command.EditionUndo{Undo: whole, Only: []watchlist.EntryID{entryID(1), entryID(1), entryID(3)}}
	if level := command.New("keeper", part).MinLevel; level != command.PartsLevel {
		t.Errorf("a member at level %d would undo the whole batch", level)
	}
	var codes []command.Code
	for _, item := range o.want(command.OK, part).Items {
		codes = append(codes, item.Code)
	}
	if d := cmp.Diff([]command.Code{command.OK, command.NotFound, command.NotFound}, codes); d != "" {
		t.Error(d)
	}
	if rest := o.want(command.OK, whole).Items; len(rest) != 1 || rest[0].Entry != entryID(2) {
		t.Errorf("the rest of the batch is %+v", rest)
	}
}

func TestUndoListsNobodyAgainBeforeTheUpgrade(t *testing.T) {
	o := newAtLevel(t, command.ListsLevel)
	o.want(command.OK, create(1))
	o.withdrawInBatch(1)
	item := o.want(command.OK, command.BatchUndo{Batch: "b", Reason: "cut"}).Items[0]
	if item.Code != command.BadTransition || item.WasWithdrawn {
		t.Errorf("%+v", item)
	}
}

func TestSourceSettingsFollowTheirBatch(t *testing.T) {
	o := newAtLevel(t, command.LifecycleLevel)
	put := func(batch watchlist.BatchID, settings string) command.SourcePut {
		return command.SourcePut{Owner: entry(1).Origin, Name: "mbour", Batch: batch, Settings: []byte(settings)}
	}
	for i, step := range []struct {
		body command.Body
		want string
	}{
		{put("a", "refuse"), "refuse"},
		{command.BatchUndo{Batch: "a", Reason: "wrong"}, ""},
		{put("b", "locate"), "locate"},
		{put("c", "refuse"), "refuse"},
		{put("c", "arrest"), "arrest"},
		{put("d", "arrest"), "arrest"},
		{command.BatchUndo{Batch: "c", Reason: "wrong"}, "locate"},
		{command.SourcePut{Owner: entry(1).Origin, Name: "mbour"}, ""},
	} {
		o.want(command.OK, step.body)
		restored := newNode(t, t.TempDir(), o.cluster)
		must(t, restored.fsm.Restore(io.NopCloser(bytes.NewReader(o.persist()))))
		all, err := registry.ListSources.List(restored.reg)
		got := ""
		for _, source := range all {
			got += string(source.Settings)
		}
		if got != step.want || err != nil {
			t.Errorf("step %d: %q, %v, want %q", i, got, err, step.want)
		}
	}
}

// TestAnErasureTakesThePersonsAnswers: whoever erases, and in whichever list and edition, the other persons' answers stay. An old log
// replays as it was.
func TestAnErasureTakesThePersonsAnswers(t *testing.T) {
	for _, c := range []struct {
		level uint16
		actor string
	}{{command.CasesLevel, "awa"}, {command.DismissalsLevel, "node"}, {command.DismissalsLevel, "awa"}} {
		o := newAtLevel(t, c.level)
		put := create(1)
		put.Entry.Source = watchlist.Source{Format: "un", ID: "XXi.001"}
		o.want(command.OK, put)
		const digest = "0123456789abcdef"
		other := &watchlist.Entry{Names: []watchlist.Name{{Full: "Ibou XIT"}}}
		kept := watchlist.MakeAnswerKey(digest, other, entryID(2))
		keys := map[string]string{
			"by name":      watchlist.MakeAnswerKey(digest, &watchlist.Entry{Names: put.Entry.Names, Births: put.Entry.Births}, ""),
			"by entry":     watchlist.MakeAnswerKey(digest, other, entryID(1)),
			"by source":    watchlist.MakeAnswerKey(digest, &watchlist.Entry{Names: other.Names, Source: put.Entry.Source}, ""),
			"without tags": digest,
		}
		for list, key := range keys {
			for _, edition := range []string{"earlier", "latest"} {
				settings, _ := json.Marshal(map[string]any{"answers": map[string]bool{key: true, kept: false}, "only": []string{edition}})
				o.want(command.OK, command.SourcePut{Owner: entry(1).Origin, Name: list, Batch: watchlist.BatchID(edition), Settings: settings})
			}
		}
		o.withdrawInBatch(1)
		o.node.apply(o.addAs(c.actor, "", nil, command.Erase{Entries: []watchlist.EntryID{entryID(1)}, Reason: "acquitted"}))

		sources, err := registry.ListSources.List(o.reg)
		if err != nil || len(sources) != len(keys) {
			t.Fatalf("%d lists, %v", len(sources), err)
		}
		for _, source := range sources {
			stored, want := fmt.Sprintf("%s %s", source.Settings, source.Prior), 0
			if c.level == command.CasesLevel {
				want = 2
			}
			if strings.Count(stored, keys[source.Name]) != want || strings.Count(stored, kept) != 2 || strings.Count(stored, `"only"`) != 2 {
				t.Errorf("%+v, %s: %q", c, source.Name, stored)
			}
		}
	}
}
