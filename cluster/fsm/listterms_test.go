package fsm_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"vigie/watchlist"
	"vigie/watchlist/command"
)

func TestTermsChangeAlone(t *testing.T) {
	s := newStaff(t)
	want := s.listed()
	want.Status, want.ReleasableTo = watchlist.StatusSuspended, []watchlist.Country{"MLI"}
	put := command.EntryPut{Op: command.OpPatch, Entry: *want, IfRevision: want.Revision, Reason: "levé"}.KeepTermsOnly()
	s.as("u1", command.OK, put)
	got := s.listed()
	want.Revision, want.UpdatedAt = want.Revision+1, got.UpdatedAt
	want.Corrected = watchlist.Corrected{From: 1, Revision: 1}
	if d := cmp.Diff(want, got); d != "" {
		t.Errorf("(-want +got)\n%s", d)
	}
	s.as("u1", command.Conflict, put)
	put.IfRevision++
	put.Entry.Origin.Authority = "another service"
	s.as("u1", command.ForeignOrigin, put)
	put.Entry.ID, put.Entry.Origin = entryID(99), want.Origin
	s.as("u1", command.NotFound, put)
}

func TestErasureReasonIsMeasuredInCharacters(t *testing.T) {
	o := newOne(t)
	erase := command.Erase{Entries: []watchlist.EntryID{entryID(1)}, Reason: strings.Repeat("é", watchlist.MaxShort)}
	o.want(command.OK, command.LevelPut{Version: command.TermsLevel - 1})
	o.want(command.Invalid, erase) // as released members decide
	o.want(command.OK, command.LevelPut{Version: command.TermsLevel})
	o.want(command.OK, erase)
	erase.Reason += "e"
	o.want(command.Invalid, erase)
}

func TestReencodingLeavesAnEntryWithinTheLimit(t *testing.T) {
	s := newStaff(t)
	e := s.listed()
	e.Facts, e.Assessments, e.LegalBasis = strings.Repeat("𞤀", 4000), strings.Repeat("𞤀", 4000), strings.Repeat("𞤀", 4000)
	e.Offence = strings.Repeat("𞤀", 3900)
	s.as("u1", command.OK, command.EntryPut{Op: command.OpPatch, Entry: *e, IfRevision: e.Revision})
	s.reencode(command.Invalid, reencoding(s.listed(), "a", template(7)))
}
