package stop

import (
	"errors"
	"fmt"
	"io"

	agefile "filippo.io/age"
	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

// encryptedBody reads a response body through an encrypting reader, and closes the body itself.
type encryptedBody struct {
	io.Reader
	io.Closer
}

func hitExportCmd(env *cli.Env) *cobra.Command {
	in, file, encrypt := client.Disclosure{}, cli.CourtFile{}, []string(nil)
	cmd := &cobra.Command{
		Use: "export RECORD", Short: "Write the signed file on a hit for a court",
		Args: cli.ExactArgs(1, "the id of a record; 'vigie hit list --status confirmed' shows hits"),
		Long: `Writes a ZIP archive with the traveller's data, the entry as it was at the search, the
verdicts, the audit events, and the meaning of the face score. Open dossier.html to read it.
All nodes are asked for their audit logs; the file names the nodes that are cut off. The
recipient checks the file with 'vigie audit verify FILE', without a network. The disclosure
is recorded with its recipient.

The file contains names and photos. With --encrypt it is readable only by whoever has the
private key (age, X25519): the court makes a key with 'vigie backup key' or age-keygen, and
opens the file with 'vigie audit verify FILE --identity KEY-FILE --open dossier.zip'.`,
		Example: "  vigie hit export SEN-0192f0c1-… --to dossier.zip --recipient 'Tribunal de Dakar, " +
			"3e cabinet' --reason 'requisition 112/2026'\n" +
			"  vigie hit export SEN-0192f0c1-… --to dossier.zip.age --encrypt age1… --recipient 'Tribunal de Dakar' --reason 'requisition 112/2026'",
		RunE: func(cmd *cobra.Command, args []string) error {
			keys, err := cli.ParseRecipients("encrypt", encrypt)
			if err != nil {
				return err
			}
			res, err := env.Client().ExportDossier(cmd.Context(), args[0], in)
			body, err := cli.Download(res, err)
			if err != nil {
				return err
			}
			if len(keys) > 0 {
				sealed, err := agefile.EncryptReader(body, keys...)
				if err != nil {
					return errors.Join(fmt.Errorf("encrypt the file: %w", err), body.Close())
				}
				body = encryptedBody{sealed, body}
			}
			n, err := file.Save(env, res, body)
			return env.Confirm(err, "%s", env.Language().Text("%s: %d bytes for %s. Hand it over whole; 'vigie audit verify %s' checks it.",
				file.Path, n, in.Recipient, file.Path))
		},
	}
	cmd.Flags().StringArrayVar(&encrypt, "encrypt", nil, "encrypt the file for this public key, age1…; may be repeated")
	cmd.Flags().BoolVar(&in.Unconfirmed, "unconfirmed", false,
		"allow a record that nobody has confirmed, for a court that examines a mistake")
	file.AddFlags(cmd, &in.Recipient, &in.Reason)
	cli.RequireFlags(cmd, "say where to write it, who gets it and why: --to FILE --recipient OFFICE --reason TEXT",
		"to", "recipient", "reason")
	return cmd
}
