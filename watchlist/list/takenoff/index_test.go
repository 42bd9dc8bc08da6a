package takenoff

import (
	"testing"

	"vigie/watchlist"
)

var (
	testKey = []byte("key")
	mbour   = watchlist.Source{Format: watchlist.SourceOffice, ID: "mbour"}
)

func makeWithdrawn(name string) *watchlist.Entry {
	return &watchlist.Entry{
		ID: "SEN-1", Revision: 3, Status: watchlist.StatusWithdrawn, Source: mbour, Names: []watchlist.Name{{Full: name}},
		Births:    []watchlist.Birth{{From: watchlist.PartialDate{Year: 1980, Month: 3, Day: 4}}},
		Documents: []watchlist.Document{{Number: "A0193456"}},
	}
}

func TestFind(t *testing.T) {
	e := makeWithdrawn("Ousmane DIALLO")
	digests := Digest(testKey, e, []watchlist.EntryChange{{Before: makeWithdrawn("Fodé SAMBOU")}}, nil)
	index := NewIndex(testKey, e.Origin, mbour)
	index.Add(e.ID, digests)
	for what, row := range map[string]Row{
		"respelt":             {Name: "JALLOW, Usman", Birth: "1980"},
		"with a new passport": {Name: "Ousmane Diallo", Birth: "1980-03-04", Documents: []string{"B7719021"}},
		"with a middle name":  {Name: "Ousmane Alpha Djaló", Birth: "1980-04-03"},
		"mistyped":            {Name: "Ousmabe Diallo", Birth: "1980-03-04"},
		"with another year":   {Name: "Ousmane Diallo", Birth: "1981-03-04"},
		"without a birth":     {Name: "Ousmane Diallo"},
		"by the passport":     {Documents: []string{"a 0193456"}},
		"as before an edit":   {Name: "Fode Sambou", Birth: "1980-03-04"},
	} {
		if index.Find(row) != e.ID {
			t.Errorf("not found %s", what)
		}
	}
	for _, row := range []Row{{Name: "Ousmane Diallo", Birth: "1992-11-20"}, {Name: "Lamine Diallo", Birth: "1980-12-05"}, {}} {
		if index.Find(row) != "" {
			t.Errorf("%v is somebody else", row)
		}
	}
	for what, other := range map[string]*Index{
		"key":   NewIndex([]byte("other"), e.Origin, mbour),
		"owner": NewIndex(testKey, watchlist.Origin{Authority: "customs"}, mbour),
	} {
		other.Add(e.ID, digests)
		if other.Find(Row{Name: "Ousmane Diallo"}) != "" {
			t.Errorf("found with another %s", what)
		}
	}
}

func TestEveryListFindsThePersonButNotTheID(t *testing.T) {
	un := watchlist.Source{Format: "un", ID: "7"}
	lists := []watchlist.Source{{}, mbour, un, {Format: "ftm", ID: "8"}}
	for _, from := range lists {
		e := makeWithdrawn("Ali Xa")
		e.Source = from
		for _, list := range lists {
			index := NewIndex(testKey, e.Origin, list)
			index.Add(e.ID, Digest(testKey, e, nil, nil))
			isFoundByID := index.Find(Row{SourceIDs: []string{un.ID}}) != ""
			if index.Find(Row{Name: "Ali Xa"}) != e.ID || isFoundByID != (from == un && list == un) {
				t.Errorf("taken off %v, looked for by %v", from, list)
			}
		}
	}
}

func TestOnlyWhoWasTakenOffLeavesDigests(t *testing.T) {
	undo := []watchlist.EntryChange{{Op: watchlist.ChangeUndo, Revision: 2}}
	for what, edit := range map[string]func(*watchlist.Entry){
		"expired":   func(e *watchlist.Entry) { e.Status = watchlist.StatusActive },
		"merged":    func(e *watchlist.Entry) { e.End.Kind = watchlist.EndMerged },
		"undone":    func(e *watchlist.Entry) { e.Revision = 2 },
		"hand-made": func(e *watchlist.Entry) { e.Source = watchlist.Source{} },
	} {
		e := makeWithdrawn("Ali Xa")
		before := DigestByList(testKey, e, undo, nil)
		edit(e)
		if after := DigestByList(testKey, e, undo, nil); len(before) == 0 || len(after) > 0 {
			t.Errorf("%s: %d digests, and %d otherwise", what, len(after), len(before))
		}
	}
}
