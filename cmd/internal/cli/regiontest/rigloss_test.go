package regiontest

import (
	"path/filepath"

	"vigie/cmd/internal/cli/clitest"
)

// Restore replaces a country's home by a backup of it, and signs its staff in again.
func (r *Region) Restore(site *Site, backup clitest.Backup) {
	r.t.Helper()
	site.Node.Restore(backup)
	r.signStaffIn(site)
}

// Recover replaces a country's home by a folder from its CopyData, and signs its staff in again.
func (r *Region) Recover(site *Site, dir string) {
	r.t.Helper()
	site.Node.Recover(dir)
	r.signStaffIn(site)
}

func (r *Region) signStaffIn(site *Site) {
	site.Operator.API = site.API
	for _, account := range site.staff {
		r.signIn(site, account, Password)
	}
}

// Certify has a country's offline key sign, as it must after a restore or a recovery.
func (r *Region) Certify(site *Site) {
	r.t.Helper()
	request := filepath.Join(r.t.TempDir(), "request.txt")
	site.Operator.OK("country", "request", request)
	site.Operator.OK("country", "sign", request, "--with", site.keyFile)
	site.Operator.OK("country", "install", request)
}
