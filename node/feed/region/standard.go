package region

import (
	"cmp"
	"fmt"
	"slices"

	"vigie/watchlist"
)

// standard is how the home checks travellers and staff. A post is in order only if it does the same.
type standard struct {
	state      watchlist.PostState
	twoFactors []watchlist.Role
}

// listDifferences says where a post compares faces otherwise than the home, as far as it has reported.
func (home standard) listDifferences(contact watchlist.PostContact) (differences []string) {
	if !contact.HasState() {
		return nil
	}
	compare := func(what, atPost, atHome string) {
		if atPost != atHome {
			differences = append(differences, fmt.Sprintf("%s: %s there, %s here.", what, cmp.Or(atPost, "none"), cmp.Or(atHome, "none")))
		}
	}
	post, own := contact.State, home.state
	compare("Encoders", cmp.Or(post.SecondModel, post.Model), cmp.Or(own.SecondModel, own.Model))
	compare("Calibration", post.Calibration, own.Calibration)
	if !post.Setup.Reported {
		return differences // The contact was recorded before the post's upgrade.
	}
	compare("Detector", post.Setup.Detector, own.Setup.Detector)
	if post.SecondModel == own.SecondModel {
		compare("Calibration of both encoders", post.Setup.SecondCalibration, own.Setup.SecondCalibration)
	}
	return differences
}

// demandsTwoFactors reports whether somebody who can sign in at a post would need two factors at home.
func (home standard) demandsTwoFactors(p *watchlist.EdgePost) bool {
	return slices.ContainsFunc(p.Accounts, func(a watchlist.PostAccount) bool {
		return !a.Key && !a.Disabled && !a.Left && !a.Closed && slices.Contains(home.twoFactors, a.Role)
	})
}
