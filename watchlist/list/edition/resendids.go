package edition

import (
	"crypto/sha256"
	"slices"
	"strings"

	"github.com/google/uuid"

	"vigie/watchlist"
)

// The derived ids are stored, so their recipes must never change.

// DeriveEntryID returns the id of the first entry of a service's reference. No table maps the two, so the reference finds its entry
// after an erasure and after a restore too.
func DeriveEntryID(owner watchlist.Origin, reference string) watchlist.EntryID {
	sum := sha256.Sum256([]byte("vigie/reference/1\n" + watchlist.OfficeKey(owner.Authority) + "\n" + reference))
	return watchlist.NewEntryID(owner.Country, formatUUID(sum[:16]))
}

// DeriveFaceID returns the id of the face that a line's photo or template gets. Its first half stands for the id of the line, and its
// second half for what was sent.
func DeriveFaceID(line watchlist.EntryID, sent []byte) string {
	ofLine := sha256.Sum256([]byte("vigie/face/1\n" + line))
	ofPhoto := sha256.Sum256(slices.Concat(ofLine[:], sent))
	return formatUUID(slices.Concat(ofLine[:8], ofPhoto[:8]))
}

// HasSent reports whether a face came with a line.
func HasSent(line watchlist.EntryID, face string) bool {
	const firstHalf = len("00000000-0000-0000")
	return strings.HasPrefix(face, DeriveFaceID(line, nil)[:firstHalf])
}

// formatUUID writes 16 bytes as a UUID of version 8 (RFC 9562).
func formatUUID(b []byte) string {
	id := uuid.UUID(b)
	id[6] = id[6]&0x0f | 0x80
	id[8] = id[8]&0x3f | 0x80
	return id.String()
}
