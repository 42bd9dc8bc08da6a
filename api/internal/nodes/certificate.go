package nodes

import (
	"vigie/api/auth"
	"vigie/watchlist"
)

// certificateChecker is a backend.Calendar that also checks the certificate which the organisation gave the node.
type certificateChecker interface {
	DescribeCertificateProblem() string
}

// describeCertificate tells administrators what is wrong with that certificate, or returns "".
func (h *Handler) describeCertificate(who watchlist.Principal) string {
	if checker, ok := h.Calendar.(certificateChecker); ok && auth.Allowed(who, auth.ClusterManage) {
		return checker.DescribeCertificateProblem()
	}
	return ""
}
