package nodes

import (
	"vigie/api/auth"
	"vigie/api/internal/backend"
	"vigie/watchlist"
)

// describeCertificate tells administrators what is wrong with that certificate, or returns "".
func (h *Handler) describeCertificate(who watchlist.Principal) string {
	if checker, ok := h.Calendar.(backend.CertificateChecker); ok && auth.Allowed(who, auth.ClusterManage) {
		return checker.DescribeCertificateProblem()
	}
	return ""
}
