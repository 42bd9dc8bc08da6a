package backup

import (
	"context"
	"slices"
	"strings"

	"vigie/cluster/registry"
	"vigie/node/stop"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// keptTravellers names the travellers that belong in a backup.
type keptTravellers struct {
	records []watchlist.AdjudicationID
	// expected holds, for each hit on a person that is known to have a traveller, that record and the others that may carry its file.
	expected [][]watchlist.AdjudicationID
}

func listEvidence(v *registry.View, now int64) (e keptTravellers, _ error) {
	for q := (watchlist.AdjudicationQuery{Limit: 1024}); ; {
		records, err := v.Adjudications(q)
		if err != nil || len(records) == 0 {
			slices.Sort(e.records)
			e.records = slices.Compact(e.records)
			return e, err
		}
		for i := range records {
			ids := stop.ListEvidence(&records[i], now)
			e.records = append(e.records, ids...)
			if len(ids) > 0 && stop.WasAttached(&records[i]) && !records[i].Document {
				e.expected = append(e.expected, ids)
			}
			q.From = watchlist.AdjudicationPlace{Index: records[i].Index, Place: records[i].Place}
		}
	}
}

// writeTravellers writes the travellers of hits, and then says which may be missing.
func (b *writer) writeTravellers(ctx context.Context) error {
	isWritten := map[watchlist.AdjudicationID]bool{}
	lacking, err := b.src.travellers(ctx, b.evidence.records, func(a *watchlist.Attachment) error {
		isWritten[a.Record] = true
		encoded, err := command.Marshal(a)
		if err != nil {
			return err
		}
		return b.file(prefixTraveller+string(a.Record), encoded)
	})
	for _, ids := range b.evidence.expected {
		if !slices.ContainsFunc(ids, func(id watchlist.AdjudicationID) bool { return isWritten[id] }) {
			lacking = append(lacking, "the traveller of the hit "+string(ids[0])+": keep the older backups")
		}
	}
	if err != nil || len(lacking) == 0 {
		return err
	}
	return b.file(nameLacking, []byte(strings.Join(lacking, "\n")))
}

// OnTraveller has Rest hand the travellers of hits to take.
func (a *Archive) OnTraveller(take func(encoded []byte) error) { a.onTraveller = take }

// ListGaps says what evidence the backup lacks because its node did, once Verify has read it.
func (a *Archive) ListGaps() []string { return a.gaps }
