package upkeep

import (
	"errors"
	"slices"
	"time"

	"vigie/node/config"
)

// checkCertificate checks the files of the organisation's certificate, if there is one.
func (d *doctor) checkCertificate(c *config.Config) {
	switch err := config.CheckCertificateFiles(c, time.Now()); {
	case errors.Is(err, config.ErrNoIssuer):
		d.warn("certificate", "", "%v", err)
	case err != nil:
		d.fail("certificate", "mend the files, then run 'systemctl reload vigie'", "%v", err)
	case c.API.CertificateFile != "":
		d.ok("certificate", "%s", c.API.CertificateFile)
	}
}

// checkServedCertificate reports what only the running node knows, such as that it refused a renewal.
func (d *doctor) checkServedCertificate(problem string) {
	isReported := slices.ContainsFunc(d.found, func(f finding) bool { return f.Check == "certificate" && f.Result != "ok" })
	if problem != "" && !isReported {
		d.warn("certificate", "", "%s", problem)
	}
}
