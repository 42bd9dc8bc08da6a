package registry_test

import (
	"path/filepath"
	"testing"

	"vigie/cluster/registry"
	"vigie/watchlist"

	"github.com/google/go-cmp/cmp"
)

// TestOutline: an outline is the entry without what it leaves out.
func TestOutline(t *testing.T) {
	s := open(t, filepath.Join(t.TempDir(), "registry.db"), newKey(t))
	update(t, s, 1, func(tx *registry.Tx) error {
		for n := range 4 {
			e := entry(n)
			e.Status = []watchlist.Status{watchlist.StatusActive, watchlist.StatusWithdrawn}[n%2]
			e.Documents = []watchlist.Document{{Type: "passport", Number: "A1", Issuer: "SEN", Expiry: watchlist.PartialDate{Year: 2030}, Status: watchlist.DocumentLost}}[:n/2]
			e.Extensions = []watchlist.Extension{{At: 1, Assessment: "needed"}}[:n%2]
			e.Faces = []watchlist.Face{{ID: "f1", Model: "m", Template: []byte{1}, Photo: "aa"}, {ID: "f2", Model: "m", Template: []byte{2}}}[:n%3]
			if n > 1 {
				e.ReleasableTo = []watchlist.Country{"MLI"}
				e.LegalBasis, e.CreatedAt, e.Creation, e.Corrected.Revision = "warrant", 1, &watchlist.Creation{Batch: "b"}, 2
				e.Sex, e.Parents, e.Source = "M", watchlist.Parents{Father: "Alpha"}, watchlist.Source{Format: "un", ID: "1"}
			}
			if err := tx.PutEntry(e); err != nil {
				return err
			}
		}
		return nil
	})
	var want, got []watchlist.Entry
	for e, err := range s.Each() {
		must(t, err)
		o := watchlist.Entry{ID: e.ID, Status: e.Status, Documents: e.Documents, ReviewBy: e.ReviewBy, ExpiresAt: e.ExpiresAt, Extensions: e.Extensions}
		o.Category, o.Names, o.Births, o.Nationalities = e.Category, e.Names, e.Births, e.Nationalities
		o.Sex, o.Parents, o.Source, o.ReleasableTo = e.Sex, e.Parents, e.Source, e.ReleasableTo
		o.LegalBasis, o.CreatedAt, o.Creation, o.Corrected = e.LegalBasis, e.CreatedAt, e.Creation, e.Corrected
		for _, f := range e.Faces {
			o.Faces = append(o.Faces, watchlist.Face{ID: f.ID, Model: f.Model, Photo: f.Photo})
		}
		want = append(want, o)
	}
	for e, err := range s.EachOutline() {
		must(t, err)
		got = append(got, *e)
	}
	if d := cmp.Diff(want, got); d != "" || len(got) != 4 {
		t.Errorf("%d outlines (-want +got):\n%s", len(got), d)
	}
}
