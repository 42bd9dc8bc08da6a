package cluster_test

import (
	"fmt"
	"reflect"
	"slices"
	"testing"

	"vigie/cluster"
	"vigie/cluster/registry"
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
		reflect.TypeFor[cluster.InitConfig](): {
			"DataDir string", "NodeKeyFile string", "ClusterKeyFile string", "Origin watchlist.Origin", "Name string",
			"ClusterAdvertise string", "APIAdvertise string", "Commands []command.Envelope", "Calibration []uint8", "Logger *slog.Logger",
			"Now func() time.Time",
		},
		reflect.TypeFor[cluster.InitResult](): {"Cluster string", "Node watchlist.NodeID", "AuthorityHash string"},
		reflect.TypeFor[cluster.RestoreConfig](): {
			"Init offline.InitConfig", "From string", "FromNode watchlist.NodeID", "Reason string", "Taken time.Time",
			"MaxClockJump time.Duration", "Today string",
		},
		reflect.TypeFor[cluster.RestoreResult](): {
			"InitResult offline.InitResult", "Index uint64", "Entries uint64", "Clock *offline.ClockPlan", "Admitted *registry.Admitted",
		},
		reflect.TypeFor[cluster.RecoverPlan](): {
			"Cluster string", "Node watchlist.NodeID", "Name string", "Applied uint64", "LogIndex uint64", "LogTerm uint64",
			"Commits []offline.Undecided", "Members []offline.RecoverMember", "PhotosMissing int", "Epoch uint64", "Words func() string",
		},
		reflect.TypeFor[cluster.RecoverMember](): {
			"ID watchlist.NodeID", "Name string", "Role watchlist.NodeRole", "Stays bool", "Why string",
		},
		reflect.TypeFor[cluster.Undecided](): {
			"Index uint64", "Term uint64", "Time int64", "Actor string", "What string", "Subjects []string",
		},
		reflect.TypeFor[cluster.ClockPlan](): {
			"From time.Time", "To time.Time", "Leapt bool", "Records map[registry.LeapEffect][]string", "Members []string",
			"Posts []string", "Partners []string", "IsPost bool",
		},
		reflect.TypeFor[cluster.Identity](): {
			"Cluster string", "Node watchlist.NodeID", "Name string", "Role watchlist.NodeRole", "SPKI string",
			"Setup command.ClusterSetup", "CertificateEnds time.Time", "Current time.Time",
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

// releasedRestoreSource is cluster.RestoreSource as released. Programs implement it, so it may neither lose nor gain a method.
type releasedRestoreSource interface {
	Records(func(registry.Record) error) (registry.State, error)
	Rest(func([]byte) error, func(string, []byte) error) error
}

var (
	_ cluster.RestoreSource = releasedRestoreSource(nil)
	_ releasedRestoreSource = cluster.RestoreSource(nil)
)
