package upkeep

import (
	"vigie/node/account"
	"vigie/watchlist"
)

// describeCertificate tells administrators what is wrong with that certificate, or returns "".
func (h *Handler) describeCertificate(who watchlist.Principal) string {
	if account.Allowed(who, account.ClusterManage) {
		return h.Node.Calendar.DescribeCertificateProblem()
	}
	return ""
}
