package upkeep

import (
	"vigie/node/account/auth"
	"vigie/watchlist"
)

// describeCertificate tells administrators what is wrong with that certificate, or returns "".
func (h *Handler) describeCertificate(who watchlist.Principal) string {
	if auth.Allowed(who, auth.ClusterManage) {
		return h.Calendar.DescribeCertificateProblem()
	}
	return ""
}
