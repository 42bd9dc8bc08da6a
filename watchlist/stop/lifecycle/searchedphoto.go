package lifecycle

import (
	"slices"

	"vigie/watchlist"
)

// followPhotos notes whether the entry has lost a photo that the search compared. Once the record's extract is of a later identity, the
// note stays as it is.
func followPhotos(a *watchlist.Adjudication, alert Alert) {
	searched := alert.FindRevision(a.Encounter.Revision)
	if a.Compared != nil && a.ComparedSince <= a.Encounter.Revision && a.Compared.Revision == a.Encounter.Revision {
		searched = a.Compared
	}
	if searched != nil && searched.ID == alert.Entry.ID && a.Encounter.Results[0] != watchlist.ResultNotCompared {
		a.IsPhotoGone = hasLostPhoto(alert.Entry, searched)
	}
}

func hasLostPhoto(now, was *watchlist.Entry) bool {
	if now.Revision == was.Revision {
		return false
	}
	if !keepsAll(now.Faces, was.Faces, keepsFace) {
		return true
	}
	// A partner may have templates alone. If the owner has corrected the identity, and all else stands, then he has changed those.
	unmarked := *now
	unmarked.Corrected = watchlist.Corrected{}
	hasBareTemplate := slices.ContainsFunc(was.Faces, func(f watchlist.Face) bool { return f.Photo == "" })
	return hasBareTemplate && !hasPhoto(now) && now.Corrected.Voids(was.Revision) && !Contradicts(&unmarked, was)
}

// IsSetAside reports whether a record's search rests on the papers of the search aside, which may be "".
func IsSetAside(a *watchlist.Adjudication, aside watchlist.QueryID) bool {
	return aside != "" && (a.Encounter.Query == aside || IsFoundByNode(a))
}

// FindResults returns the results of a record's search that still say something.
func FindResults(a *watchlist.Adjudication) watchlist.ComparisonResults {
	if a.IsSearchAside {
		return watchlist.ComparisonResults{}
	}
	results := a.Encounter.Results
	if a.IsPhotoGone {
		results[0] = watchlist.ResultNotCompared
	}
	return results
}
