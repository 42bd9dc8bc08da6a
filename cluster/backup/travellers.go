package backup

import (
	"context"
	"slices"
	"strings"

	"vigie/cluster/internal/referral"
	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// listEvidence returns the records whose travellers belong in the backup.
func listEvidence(v *registry.View, now int64) (ids []watchlist.AdjudicationID, _ error) {
	for q := (watchlist.AdjudicationQuery{Limit: 1024}); ; {
		records, err := v.Adjudications(q)
		if err != nil || len(records) == 0 {
			slices.Sort(ids)
			return slices.Compact(ids), err
		}
		for i := range records {
			ids = append(ids, referral.ListEvidence(&records[i], now)...)
			q.From = watchlist.AdjudicationPlace{Index: records[i].Index, Place: records[i].Place}
		}
	}
}

// writeTravellers writes the travellers of hits, and then says which may be missing.
func (b *writer) writeTravellers(ctx context.Context) error {
	lacking, err := b.src.travellers(ctx, b.evidence, func(a *watchlist.Attachment) error {
		encoded, err := command.Marshal(a)
		if err != nil {
			return err
		}
		return b.file(prefixTraveller+string(a.Record), encoded)
	})
	if err != nil || len(lacking) == 0 {
		return err
	}
	return b.file(nameLacking, []byte(strings.Join(lacking, "\n")))
}

// OnTraveller has Rest hand the travellers of hits to take.
func (a *Archive) OnTraveller(take func(encoded []byte) error) { a.onTraveller = take }

// ListGaps says what evidence the backup lacks because its node did, once Verify has read it.
func (a *Archive) ListGaps() []string { return a.gaps }
