package fsm_test

import (
	"fmt"
	"testing"

	"vigie/watchlist"
	"vigie/watchlist/command"
)

// createWarrant makes an entry of one and the same man, under a case of its own.
func createWarrant(n int, change func(*watchlist.Entry)) command.EntryPut {
	p := create(n)
	e := &p.Entry
	e.Names, e.CaseReference = []watchlist.Name{{Kind: watchlist.NamePrimary, Full: "Ali Xarr"}}, fmt.Sprint("D-", n)
	e.Births, e.Faces = []watchlist.Birth{{From: watchlist.PartialDate{Year: 1980}}}, nil
	e.Documents = []watchlist.Document{{Type: "passport", Number: "A0193456"}}
	if change != nil {
		change(e)
	}
	return p
}

func TestImportLinksOnlyWhatIsSure(t *testing.T) {
	for what, c := range map[string]struct {
		change func(*watchlist.Entry)
		code   command.Code
		person watchlist.EntryID
	}{
		"the same man":    {func(e *watchlist.Entry) { e.Names[0].Full = "XARR, Ali" }, command.OK, entryID(1)},
		"another service": {func(e *watchlist.Entry) { e.Origin.Authority = "Douanes" }, command.OK, entryID(1)},
		"his brother":     {func(e *watchlist.Entry) { e.Names[0].Full = "Alé Xarr" }, command.OK, ""},
		"his father":      {func(e *watchlist.Entry) { e.Births[0].From.Year = 1955 }, command.OK, ""},
		"a stolen paper":  {func(e *watchlist.Entry) { e.Documents[0].Status = watchlist.DocumentStolen }, command.OK, ""},
		"no paper":        {func(e *watchlist.Entry) { e.Documents = nil }, command.OK, ""},
		"the same case":   {func(e *watchlist.Entry) { e.CaseReference = "d 1" }, command.Duplicate, ""},
	} {
		o := newOne(t)
		o.want(command.OK, command.LevelPut{Version: command.StopsLevel})
		items := []command.EntryPut{createWarrant(1, nil), createWarrant(2, c.change)}
		r := o.want(command.OK, command.EntryBatch{Batch: "b", Items: items})
		if e, err := o.reg.Entry(entryID(2)); r.Items[1].Code != c.code || err == nil && e.Person != c.person {
			t.Errorf("%s: %s, %+v", what, r.Items[1].Code, e)
		}
	}
}

func TestLinkOutlivesAMerge(t *testing.T) {
	o := newOne(t)
	o.want(command.OK, command.LevelPut{Version: command.StopsLevel})
	o.want(command.OK, createWarrant(1, nil))
	o.want(command.Duplicate, createWarrant(2, nil))
	o.want(command.OK, createWarrant(2, func(e *watchlist.Entry) { e.Person = entryID(1) }))
	o.want(command.OK, createWarrant(3, func(e *watchlist.Entry) { e.CaseReference, e.Documents = "D-1", nil }))
	o.want(command.Invalid, createWarrant(4, func(e *watchlist.Entry) { e.Person = "MLI" + entryID(1)[3:] }))
	o.want(command.Invalid, command.EntryMerge{Duplicate: entryID(1), Into: entryID(2), Reason: "two cases"})
	o.want(command.OK, command.EntryMerge{Duplicate: entryID(1), Into: entryID(3), Reason: "entered twice"})
	if e, err := o.reg.Entry(entryID(3)); err != nil || e.PersonID() != entryID(1) {
		t.Errorf("%+v, %v", e, err)
	}
}
