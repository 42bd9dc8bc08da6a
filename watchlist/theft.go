package watchlist

import (
	"slices"
	"strings"
)

// TheftStep is something that the cluster does by itself after a machine was stolen.
type TheftStep string

// The steps, in their order. An edge post holds none of its home's secrets, so it needs only the first.
const (
	TheftRemoval     TheftStep = "removal"
	TheftCredentials TheftStep = "credentials"
	TheftCountryKeys TheftStep = "country_keys"
	TheftClusterKey  TheftStep = "cluster_key"
	TheftAuthority   TheftStep = "authority"
	// TheftFinished notes that people have done their tasks too.
	TheftFinished TheftStep = "finished"
)

// Theft is the part of an incident that follows what is done about a stolen machine. Times are Unix milliseconds.
type Theft struct {
	// Machine is the name of the node or edge post. Node is "" for a post, and for a node that was removed before.
	Machine string `json:"machine" cbor:"1,keyasint"`
	Node    NodeID `json:"node,omitempty" cbor:"2,keyasint,omitempty"`
	IsPost  bool   `json:"is_post,omitempty" cbor:"3,keyasint,omitempty"`
	// Since is when the machine was last in the right hands, or 0 if nobody has said.
	Since int64 `json:"since,omitempty" cbor:"4,keyasint,omitempty"`

	// Apply sets the rest. Done has the time of each step that is done, and By is who reported the theft.
	Done map[TheftStep]int64 `json:"done,omitempty" cbor:"5,keyasint,omitempty"`
	By   string              `json:"by" cbor:"6,keyasint,omitempty"`
	// Keys were revoked and Accounts were disabled.
	Keys     []KeyID  `json:"keys,omitempty" cbor:"7,keyasint,omitempty"`
	Accounts []UserID `json:"accounts,omitempty" cbor:"8,keyasint,omitempty"`
	// Authority names the certificate authority whose key the thief has.
	Authority string `json:"authority,omitempty" cbor:"9,keyasint,omitempty"`
	// Posts are those that the machine served. Their keys are revoked.
	Posts []string `json:"posts,omitempty" cbor:"10,keyasint,omitempty"`
}

// Steps lists what the cluster must do.
func (t *Theft) Steps() []TheftStep {
	if t.IsPost {
		return []TheftStep{TheftRemoval}
	}
	return []TheftStep{TheftRemoval, TheftCredentials, TheftCountryKeys, TheftClusterKey, TheftAuthority}
}

// HasServed reports whether a record's search was made on the stolen machine.
func (t *Theft) HasServed(a *Adjudication) bool {
	post, _ := SplitAccount(a.Encounter.By)
	end := t.Done[TheftRemoval]
	isOnMachine := (t.IsPost && post == t.Machine) || (t.Node != "" && a.Encounter.Node == t.Node)
	return isOnMachine && (end == 0 || a.OpenedAt <= end)
}

// Taints reports whether the thief may have made a record or a verdict in it. It goes by the cluster's times, since the machine's own
// can be forged.
func (t *Theft) Taints(a *Adjudication) bool {
	if end := t.Done[TheftRemoval]; t.Since == 0 || a.ChangedAt < t.Since || end > 0 && a.OpenedAt > max(end, t.Done[TheftCredentials]) {
		return false
	}
	isThief := func(by string) bool {
		return t.IsPost && strings.HasPrefix(by, t.Machine+"/") || slices.Contains(t.Keys, KeyID(by)) ||
			slices.Contains(t.Accounts, UserID(by))
	}
	return t.Node != "" && a.Encounter.Node == t.Node || isThief(a.Encounter.By) ||
		slices.ContainsFunc(a.Steps, func(s VerdictStep) bool { return isThief(s.By) })
}

// Task is something that a person must still do.
type Task struct {
	// Code names the task for translations, and Subject says whom or what it concerns. Detail is the instruction in English.
	Code, Detail, Subject string
}

// RecordChange says that an entry or a reported document was changed, without its content.
type RecordChange struct {
	// Op is as in EntryChange, or "erase". By is "" where it is not kept.
	Record, Op, By string
	// At is in Unix milliseconds.
	At int64
}
