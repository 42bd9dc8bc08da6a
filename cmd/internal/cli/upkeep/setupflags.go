package upkeep

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"vigie/cmd/internal/cli"
	"vigie/internal/durable"
	"vigie/internal/hint"
	"vigie/node/config"
)

// setupFlags holds the flags of init and join that are not part of the configuration.
type setupFlags struct {
	login      string
	noKey      bool
	recipients []string
	// isGiven reports whether a flag was typed.
	isGiven func(name string) bool
}

func addSetupFlags(cmd *cobra.Command, adminHelp string) *setupFlags {
	s := &setupFlags{isGiven: cmd.Flags().Changed}
	cmd.Flags().StringVar(&s.login, "admin", "admin", adminHelp)
	cmd.Flags().BoolVar(&s.noKey, "no-key", false,
		"leave no administrator's API key on this machine; at an edge post, show no password either. "+
			"A post that joins with a code, and a node with sealed keys beyond loopback, leave no key unless you give --no-key=false")
	cmd.Flags().StringArrayVar(&s.recipients, "backup-recipient", nil,
		"public key of 'vigie backup key' to encrypt the daily backups for; may be repeated (default: the cluster's own key)")
	return s
}

// storesKey reports whether the context file gets an administrator's API key.
func (s *setupFlags) storesKey(c *config.Config) bool {
	return !s.noKey && (mayStoreKey(c) || s.isGiven("no-key"))
}

// check refuses bad values before anything is written, and normalises the login.
func (s *setupFlags) check() (err error) {
	if _, err := cli.ParseRecipients("backup-recipient", s.recipients); err != nil {
		return err
	}
	s.login, err = parseAdminLogin(s.login)
	return err
}

// saveRecipients writes the file whose keys the node adds to the cluster's settings once it runs.
func (s *setupFlags) saveRecipients(c *config.Config) error {
	if len(s.recipients) == 0 {
		return nil
	}
	path := c.RecipientsFile()
	keys := strings.Fields(strings.Join(s.recipients, " "))
	if err := durable.WriteFile(path, []byte(strings.Join(keys, "\n")+"\n"), 0o640); err != nil {
		return hint.Wrap(fmt.Errorf("--backup-recipient: %w", err), "The node is set up. Write the key into %s, and start it.", path)
	}
	return nil
}
