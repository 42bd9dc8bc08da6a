package fsm_test

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed/feedtest"
	"vigie/watchlist/sharing"
)

// reencoding is the command that gives the first face of e the values of another encoder.
func reencoding(e *watchlist.Entry, encoder string, values []byte) command.Reencode {
	f := e.Faces[0]
	return command.Reencode{Model: "m1+" + encoder, Items: []command.ReencodeEntry{{
		Entry: e.ID, Faces: []command.ReencodeFace{{ID: f.ID, Photo: f.Photo, IfModel: f.Model, Values: values}},
	}}}
}

func (s *staff) reencode(want command.Code, c command.Reencode) {
	s.t.Helper()
	if got := s.as("node", command.OK, c).Items[0].Code; got != want {
		s.t.Fatalf("re-encoding: %s, want %s", got, want)
	}
}

// TestReencodeChangesOnlyTheTemplate: the entry keeps its revision, dates, approval and the first encoder's values,
// whatever was changed since the photo was read, and an edit that was begun before still applies.
func TestReencodeChangesOnlyTheTemplate(t *testing.T) {
	s := newStaff(t)
	c := reencoding(s.listed(), "a", template(7))
	s.as("u1", command.OK, s.step(watchlist.OverridePropose))
	s.as("u2", command.OK, s.step(watchlist.OverrideApprove))
	want, edit := s.listed(), s.listed()
	first := want.Faces[0].Template
	s.reencode(command.OK, c)
	want.Faces[0].Model, want.Faces[0].Template = "m1+a", slices.Concat(first, template(7))
	if d := cmp.Diff(want, s.listed()); d != "" {
		t.Errorf("(-want +got)\n%s", d)
	}

	s.reencode(command.Conflict, reencoding(edit, "b", template(8))) // Another node's encoder came second.
	s.reencode(command.OK, reencoding(s.listed(), "b", template(8)))
	if f := s.listed().Faces[0]; f.Model != "m1+b" || !slices.Equal(f.Template, slices.Concat(first, template(8))) {
		t.Errorf("after another encoder took over: %s, %d bytes", f.Model, len(f.Template))
	}
	edit.Offence = "another"
	s.as("u1", command.OK, command.EntryPut{Op: command.OpPatch, Entry: *edit, IfRevision: edit.Revision})
}

func TestReencodeRefusals(t *testing.T) {
	s := newStaff(t)
	before := s.listed()
	for name, x := range map[string]struct {
		change func(*command.Reencode)
		want   command.Code
	}{
		"unknown entry":       {func(c *command.Reencode) { c.Items[0].Entry = entryID(99) }, command.NotFound},
		"removed face":        {func(c *command.Reencode) { c.Items[0].Faces[0].ID = "f2" }, command.Conflict},
		"another photo":       {func(c *command.Reencode) { c.Items[0].Faces[0].Photo = "" }, command.Conflict},
		"another first model": {func(c *command.Reencode) { c.Model = "m2+a" }, command.Invalid},
		"no values":           {func(c *command.Reencode) { c.Items[0].Faces[0].Values = nil }, command.Invalid},
		"a part of a value":   {func(c *command.Reencode) { c.Items[0].Faces[0].Values = []byte{1} }, command.Invalid},
		"one face of two": {
			func(c *command.Reencode) { c.Items[0].Faces = append(c.Items[0].Faces, command.ReencodeFace{}) }, command.Conflict,
		},
	} {
		c := reencoding(before, "a", template(7))
		x.change(&c)
		if got := s.as("node", command.OK, c).Items[0].Code; got != x.want || !cmp.Equal(before, s.listed()) {
			t.Errorf("%s: %s, want %s and no change", name, got, x.want)
		}
	}
	gone := s.listed()
	gone.Status, gone.WithdrawnReason = watchlist.StatusWithdrawn, "found"
	s.as("u1", command.OK, command.EntryPut{Op: command.OpWithdraw, Entry: *gone, IfRevision: gone.Revision})
	s.reencode(command.BadTransition, reencoding(before, "a", template(7)))
	s.as("u1", command.OK, command.Erase{Entries: []watchlist.EntryID{s.id}, Reason: "by order"})
	s.reencode(command.NotFound, reencoding(before, "a", template(7)))
}

func TestImportIsUndoneAfterReencoding(t *testing.T) {
	s := newStaff(t)
	e := feedtest.Person("SEN", 2)
	e.Origin, s.id = s.listed().Origin, e.ID
	s.as("u1", command.OK, command.EntryBatch{Batch: "b", Items: []command.EntryPut{{Op: command.OpCreate, Entry: *e}}})
	s.reencode(command.OK, reencoding(e, "a", template(7)))
	s.as("u1", command.OK, command.BatchUndo{Batch: "b", Reason: "wrong file"})
	if got := s.listed().Status; got != watchlist.StatusWithdrawn {
		t.Errorf("the entry is %s", got)
	}
}

// shareWithMali pairs the cluster with Mali and shows it the entry without its photo.
func (s *staff) shareWithMali() {
	e := s.listed()
	e.ReleasableTo = []watchlist.Country{"MLI"}
	s.as("u1", command.OK, command.EntryPut{Op: command.OpPatch, Entry: *e, IfRevision: e.Revision})
	for _, c := range []command.Body{
		border(s.t), certify(s.t, 1, "SEN/country/1"), pair(s.t, "MLI", 1),
		command.SharingPut{Policy: policy(sharing.Core|sharing.Identity|sharing.Templates, "MLI")},
		command.FeedTick{},
	} {
		s.as("u1", command.OK, c)
	}
}

// TestReencodedEntryIsPublishedAgain: a leaf commits to the templates, so the old one could not be served any more.
func TestReencodedEntryIsPublishedAgain(t *testing.T) {
	s := newStaff(t)
	s.shareWithMali()
	s.reencode(command.OK, reencoding(s.listed(), "a", template(7)))
	if shown := checkFeeds(t, s.node, s.now); shown != 1 {
		t.Errorf("%d records are shown", shown)
	}
}

// TestReencodedFaceComesBackWithItsPhoto: the backup is from before the re-encoding, and the partner never saw the photo.
func TestReencodedFaceComesBackWithItsPhoto(t *testing.T) {
	s := newStaff(t)
	s.shareWithMali()
	s.as("u1", command.OK, command.BorderEpoch{IfEpoch: 1})
	s.as("u1", command.OK, command.FeedsLost{})
	want, back := s.listed().Faces[0], s.listed()
	want.Model, want.Template = "m1+a", slices.Concat(want.Template, template(7))
	back.Revision, back.Faces = back.Revision+1, []watchlist.Face{{ID: "1", Model: want.Model, Template: want.Template}}
	s.as("node", command.OK, command.TakeBack{
		Feed: feedKeys("MLI", 1, 1).Feed, Photos: true,
		Entries: []command.ReturnedEntry{{Entry: *back, Groups: sharing.Core | sharing.Templates}},
	})
	if d := cmp.Diff([]watchlist.Face{want}, s.listed().Faces); d != "" {
		t.Errorf("(-want +got)\n%s", d)
	}
}

func TestAStoredPhotoIsRatedOnce(t *testing.T) {
	s := newStaff(t)
	want := s.listed()
	c := reencoding(want, "a", nil)
	want.Faces[0].Quality = watchlist.MakeRatedQuality(80)
	c.Items[0].Faces[0].Quality = &want.Faces[0].Quality
	s.reencode(command.OK, c)
	if d := cmp.Diff(want, s.listed()); d != "" {
		t.Errorf("(-want +got)\n%s", d)
	}
	s.reencode(command.Conflict, c)
}
