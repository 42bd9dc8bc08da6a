package watchlist

import (
	"cmp"
	"slices"
)

// Trouble is a task that the alarm has taken up, and who has been told of it. It is stored until every receiver has heard of its end.
type Trouble struct {
	ID string `cbor:"1,keyasint"`
	// Code, Subject, Node and Level are the task's. Title and Remedy are its words when it began, in the alarm's language.
	Code    string `cbor:"2,keyasint"`
	Subject string `cbor:"3,keyasint,omitempty"`
	Node    NodeID `cbor:"4,keyasint,omitempty"`
	Level   string `cbor:"5,keyasint,omitempty"`
	Title   string `cbor:"6,keyasint,omitempty"`
	Remedy  string `cbor:"7,keyasint,omitempty"`
	// BegunAt and EndedAt are in Unix milliseconds. EndedAt is 0 while it lasts.
	BegunAt int64 `cbor:"8,keyasint,omitempty"`
	EndedAt int64 `cbor:"9,keyasint,omitempty"`
	// ToldOfBegin and ToldOfEnd name the receivers that have taken each message.
	ToldOfBegin []string `cbor:"10,keyasint,omitempty"`
	ToldOfEnd   []string `cbor:"11,keyasint,omitempty"`
}

// Merge returns the trouble with all that another record of it knows. What has ended or was told stays so, whichever is the older.
func (t Trouble) Merge(other Trouble) Trouble {
	unite := func(a, b []string) []string { return slices.Compact(slices.Sorted(slices.Values(slices.Concat(a, b)))) }
	t.EndedAt = cmp.Or(t.EndedAt, other.EndedAt)
	t.ToldOfBegin, t.ToldOfEnd = unite(t.ToldOfBegin, other.ToldOfBegin), unite(t.ToldOfEnd, other.ToldOfEnd)
	return t
}
