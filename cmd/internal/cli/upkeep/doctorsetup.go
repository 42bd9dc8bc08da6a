package upkeep

import (
	"context"
	"crypto/x509"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"vigie/cmd/internal/cli"
	"vigie/node/config"
)

// checkCAFile looks at the certificate that set-up wrote for the tablets. A node that joined with a token has none.
func (d *doctor) checkCAFile(c *config.Config) {
	path := filepath.Join(filepath.Dir(c.Path()), "ca.pem")
	if b, err := os.ReadFile(path); err == nil && !x509.NewCertPool().AppendCertsFromPEM(b) {
		d.fail("ca", "as an administrator of this node, run: vigie cluster keys --out "+cli.ShellQuote(path),
			"%s holds no certificate, so tablets can't be set up with it", path)
	}
}

// checkStartAtBoot warns if the package's service would stay off after a power cut.
func (d *doctor) checkStartAtBoot(ctx context.Context, c *config.Config) {
	if c.Path() != config.SystemFile {
		return
	}
	state, _ := exec.CommandContext(ctx, "systemctl", "is-enabled", "vigie").Output()
	switch strings.TrimSpace(string(state)) {
	case "enabled":
		d.ok("boot", "the service starts at boot")
	case "disabled":
		d.warn("boot", "run 'systemctl enable vigie'", "the node stays off after a power cut")
	}
}
