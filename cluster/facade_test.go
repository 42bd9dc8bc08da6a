package cluster_test

import (
	"fmt"
	"reflect"
	"slices"
	"testing"

	"vigie/cluster"
)

// TestAliasedTypesKeepTheirMembers: apidiff does not look into a type that has moved to another package, so the
// released fields and methods of those types are listed here. Members may be added.
func TestAliasedTypesKeepTheirMembers(t *testing.T) {
	for typ, released := range map[reflect.Type][]string{
		reflect.TypeFor[cluster.Counted](): {"Node watchlist.NodeID", "Post string", "Until int64", "Now bool"},
		reflect.TypeFor[cluster.EvidenceQuery](): {
			"Query watchlist.QueryID", "Record watchlist.AdjudicationID", "Entry watchlist.EntryID", "From int64",
		},
		reflect.TypeFor[cluster.JournalQuery](): {"From int64", "Until int64", "Entry watchlist.EntryID", "Account string", "Post string"},
		reflect.TypeFor[cluster.NodeEvidence](): {
			"Node watchlist.NodeID", "Missing bool", "Events []audit.Proved", "Checkpoints []watchlist.AuditCheckpoint", "Cut bool",
			"Dropped bool", "Anew bool", "Damaged bool", "Until int64", "Signature *evidence.Signature", "Removed bool", "Post string",
			"Read *evidence.CheckpointSpan", "Signed func() ([]uint8, error)",
		},
		reflect.TypeFor[cluster.CheckpointSpan](): {"First uint64", "Last uint64"},
		reflect.TypeFor[cluster.Signature](): {
			"Node watchlist.NodeID", "Certificate []uint8", "Signature []uint8", "Check func([]uint8, *x509.Certificate, string, time.Time) error",
		},
		reflect.TypeFor[cluster.KeyStatus](): {
			"Resealing bool", "Done int", "Problem string", "Retiring bool", "WaitsFor []watchlist.NodeID", "Renaming bool",
			"Unaware []watchlist.NodeID",
		},
		reflect.TypeFor[cluster.AuthorityStatus](): {
			"Certificates []*x509.Certificate", "Issued bool", "WaitsFor []watchlist.NodeID", "Absent []watchlist.NodeID",
		},
	} {
		var have []string
		for f := range typ.Fields() {
			have = append(have, fmt.Sprint(f.Name, " ", f.Type))
		}
		for m, bound := range reflect.New(typ).Methods() {
			have = append(have, fmt.Sprint(m.Name, " ", bound.Type()))
		}
		for _, member := range released {
			if !slices.Contains(have, member) {
				t.Errorf("%s has lost %s", typ, member)
			}
		}
	}
}
