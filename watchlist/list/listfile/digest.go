package listfile

import (
	"crypto/sha256"
	"encoding/base64"
	"slices"
	"strconv"
	"strings"

	"vigie/watchlist"
	"vigie/watchlist/command"
)

// DigestEntry returns a Match.Digest. Its three parts stand for all that a row can say of an entry but two dates, for the date of issue,
// and for that of the review. A list that states neither date gives its new persons others each day.
func DigestEntry(e *watchlist.Entry) string {
	// What is not blanked here counts, so a field that is added later can only make a row be sent.
	said := *e
	said.ID, said.Origin, said.Revision, said.CreatedAt, said.UpdatedAt, said.Creation = "", watchlist.Origin{}, 0, 0, 0, nil
	said.Issued, said.ReviewBy, said.Faces = 0, 0, nil
	encoded, err := command.Marshal(&said)
	if err != nil {
		return ""
	}
	sum := sha256.Sum256(encoded)
	return base64.RawURLEncoding.EncodeToString(sum[:15]) + "." + strconv.FormatInt(e.Issued, 36) + "." + strconv.FormatInt(e.ReviewBy, 36)
}

// repeatsEntry reports whether an update says just what the entry with a digest has.
func (r *Record) repeatsEntry(digest string) bool {
	u := r.Update
	if digest == "" || u.CompareOnly || u.MergedRows > 0 || r.CountPhotos() > 0 || r.Assessment != "" {
		return false
	}
	stored, own := strings.Split(digest, "."), strings.Split(DigestEntry(&r.Entry), ".")
	isStated := func(name string) bool { return slices.Contains(u.ListWholeFields(), name) }
	return len(stored) == len(own) && stored[0] == own[0] &&
		(stored[1] == own[1] || !isStated("issued")) && (stored[2] == own[2] || !isStated("review_by"))
}
