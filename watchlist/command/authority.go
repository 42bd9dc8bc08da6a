package command

import (
	"slices"

	"vigie/watchlist"
)

// MemberKeys is what a member says of how others know it, in place of what it said before.
type MemberKeys struct {
	ID watchlist.NodeID `cbor:"1,keyasint"`
	// SPKI is the pinned key: the present one, or the next one, which takes its place.
	SPKI string `cbor:"2,keyasint"`
	// NextSPKI, Trusts and Issuer are as in watchlist.Member.
	NextSPKI string `cbor:"3,keyasint,omitempty"`
	Trusts   string `cbor:"4,keyasint,omitempty"`
	Issuer   string `cbor:"5,keyasint,omitempty"`
}

// AuthorityPut begins to replace the cluster's authority: the certificates of another one
// count beside those of the present one. With the same authority once more it changes the
// members that are not waited for.
type AuthorityPut struct {
	// Cert is the certificate (DER), Key its key as ClusterSetup.CAKey.
	Cert []byte `cbor:"1,keyasint"`
	Key  []byte `cbor:"2,keyasint"`
	// Beside is ClusterSetup.CAKey when this was made. With another one the cluster key was
	// replaced meanwhile, and nothing begins.
	Beside []byte             `cbor:"3,keyasint"`
	Absent []watchlist.NodeID `cbor:"4,keyasint,omitempty"`
}

// AuthorityDrop ends it: the certificates of the authority before count no more. It is
// refused while a member that is waited for has one of them.
type AuthorityDrop struct {
	// Cert is the certificate of the authority that goes.
	Cert []byte `cbor:"1,keyasint"`
}

// AuthorityName names an authority by its certificate (DER), as in watchlist.Member.Trusts.
func AuthorityName(cert []byte) string {
	return watchlist.Digest(cert)
}

// Awaited lists the members that hold up the next step of replacing the authority: first
// those that have not said that they accept the next one, then those whose certificate is
// not of it. issued tells that all accept it.
func (c *ClusterSetup) Awaited(members []watchlist.Member) (waits []watchlist.NodeID, issued bool) {
	name := AuthorityName(c.NextCert)
	without := func(said func(*watchlist.Member) string) (out []watchlist.NodeID) {
		for i := range members {
			if said(&members[i]) != name && !slices.Contains(c.Absent, members[i].ID) {
				out = append(out, members[i].ID)
			}
		}
		return out
	}
	if waits = without(func(m *watchlist.Member) string { return m.Trusts }); len(waits) > 0 {
		return waits, false
	}
	return without(func(m *watchlist.Member) string { return m.Issuer }), true
}
