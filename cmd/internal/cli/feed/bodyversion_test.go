package feed

import (
	"strconv"
	"testing"

	"vigie/cluster/received"
	"vigie/cmd/internal/cli"
	"vigie/cmd/internal/cli/clitest"
	"vigie/watchlist/command"
)

// TestCourierGetsTheNewestBodies: the command and the API take the newest version that a partner with a link can ask for.
func TestCourierGetsTheNewestBodies(t *testing.T) {
	admin := clitest.NewUser(t, PartnerCmd)
	admin.Env["VIGIE_CONTEXT"] = clitest.StartNode(t).ContextFile
	newest := int(received.BodyVersion(command.Level))
	// The node looks for the partner only once the version has passed both checks.
	admin.Fails(cli.ExitFailure, "404", "partner", "body-version", "MLI", strconv.Itoa(newest))
	admin.Fails(cli.ExitUsage, "the version is 8", "partner", "body-version", "MLI", strconv.Itoa(newest+1))
}
