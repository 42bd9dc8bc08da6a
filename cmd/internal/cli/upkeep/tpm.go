package upkeep

import (
	"fmt"
	"io"

	"github.com/spf13/cobra"

	"vigie/cmd/internal/cli"
	"vigie/node/config"
)

// maxSealedSize is far more bytes than a sealed secret has.
const maxSealedSize = 16 << 10

// TPMCmd returns the hidden command 'vigie tpm', through which vigie-run reaches the TPM.
func TPMCmd(env *cli.Env) *cobra.Command {
	cmd := cli.Group("tpm", "Seal and open a secret with this machine's TPM (used by vigie-run)", "",
		tpmFilterCmd(env, "seal", "Seal the secret on standard input", config.SealToTPM),
		tpmFilterCmd(env, "open", "Open the sealed secret on standard input", config.OpenFromTPM))
	cmd.Hidden = true
	return cmd
}

// tpmFilterCmd returns a command that passes standard input through convert to standard output.
func tpmFilterCmd(env *cli.Env, name, short string, convert func(device string, in []byte) ([]byte, error)) *cobra.Command {
	return &cobra.Command{
		Use: name + " DEVICE", Short: short, Hidden: true, Args: cli.ExactArgs(1, "a device, such as /dev/tpmrm0"),
		RunE: func(_ *cobra.Command, args []string) error {
			in, err := io.ReadAll(io.LimitReader(env.In, maxSealedSize))
			if err != nil {
				return fmt.Errorf("read standard input: %w", err)
			}
			out, err := convert(args[0], in)
			if err == nil {
				_, err = env.Out.Write(out)
			}
			return err
		},
	}
}
