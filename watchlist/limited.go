package watchlist

import "vigie/internal/texts"

// Limited says which part of another service's entry was shown.
type Limited struct {
	Entry EntryID `json:"entry" cbor:"1,keyasint"`
	// Groups are the groups of fields, such as "core+documents"; "none" for a refusal.
	Groups string `json:"groups" cbor:"2,keyasint"`
}

// CallOwner tells whoever sees a part of an entry who knows the rest.
func CallOwner(o Origin) Advice {
	return texts.Get("lead.call_owner", o.Authority)
}
