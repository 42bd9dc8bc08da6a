package feed

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"golang.org/x/mod/sumdb/note"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/internal/hint"
	"vigie/watchlist"
)

func partnerInitCmd(env *cli.Env) *cobra.Command {
	in, keyFile, courier := client.CountryInput{Threshold: 1}, "", false
	cmd := &cobra.Command{
		Use: "init CARD --name NAME --address HOST:PORT --key FILE", Short: "Set this country up for partners, and write its card",
		Args: cli.ExactArgs(1, "the file to write the card to"),
		Long: `Once per country, this does the work of 'vigie country key', 'setup', 'request', 'sign',
'install' and 'vigie partner card'. The country key is written to --key, unless it is there
already, and is never sent to a node. Anybody who has the key can sign for the country: run
this on a machine that is not a node, and keep the key in a safe. You need the key again in
two years, and after a restore.

If the country key is lost, run the command again with --key-lost and a new --key. Then send
every partner the new card, and read its fingerprint out by telephone.

For a key that never touches a networked machine, or for several keys: 'vigie country --help'.`,
		Example: "  vigie partner init senegal.card --name 'Police nationale' --address sn1.example:8445 --key /media/usb/senegal.key",
		RunE: func(cmd *cobra.Command, args []string) error {
			switch {
			case !watchlist.ValidCardName(in.Name):
				return cli.Usagef("give --name, the service as partners shall know it, in one line")
			case keyFile == "":
				return cli.Usagef("give --key, the file for the country key, best on a removable medium")
			case len(in.Addresses) == 0 && !courier:
				return cli.Usagef("give --address, the HOST:PORT at which partners reach listen.partners, or --courier if there is no link")
			case !watchlist.ValidAddresses(in.Addresses):
				return cli.Usagef("--address: use HOST:PORT, at most 8 times")
			}
			st, err := setUpCountry(cmd.Context(), env.Client(), in, keyFile)
			if err != nil {
				return err
			}
			if err := writeCard(args[0], st.Card); err != nil {
				return hint.Wrap(err, "The country is set up. Write its card with 'vigie partner card FILE'.")
			}
			return env.Emit(struct {
				File        string `json:"file"`
				Fingerprint string `json:"fingerprint"`
				KeyFile     string `json:"key_file"`
			}{args[0], st.Fingerprint, keyFile}, func(w io.Writer) {
				cli.Row(w, "country key", keyFile+": put it in a safe, and leave no copy on a networked machine")
				cli.Row(w, "card", args[0]+": send it to the partner by any means")
				cli.Row(w, "fingerprint", st.Fingerprint)
				if in.KeysLost {
					cli.Row(w, "next", "read the fingerprint to every partner, who runs: vigie partner add CARD --fingerprint F --replace")
					return
				}
				cli.Row(w, "next", "compare fingerprints by telephone, then: vigie partner add CARD --fingerprint F --share GROUPS")
			})
		},
	}
	f := cmd.Flags()
	f.StringVar(&in.Name, "name", "", "the name of your service, as partners will see it (required)")
	f.StringArrayVar(&in.Addresses, "address", nil, "HOST:PORT at which partners reach listen.partners; may be repeated")
	f.BoolVar(&courier, "courier", false, "no address: partners get the list by file")
	f.StringVar(&keyFile, "key", "", "file of the country key, made if it does not exist (required)")
	f.BoolVar(&in.KeysLost, "key-lost", false, "replace a country key that is lost")
	cmd.MarkFlagsMutuallyExclusive("address", "courier")
	return cmd
}

// setUpCountry sets the country up with the key in keyFile, and installs its first certificate. After an interruption
// it can be called again with the same key.
func setUpCountry(ctx context.Context, c *client.Client, in client.CountryInput, keyFile string) (*client.CountryStatus, error) {
	st, err := cli.Answer[client.CountryStatus](c.GetCountry(ctx, &client.GetCountryParams{}))
	if err != nil {
		return nil, err
	}
	if st.Serial > 0 && !in.KeysLost {
		return nil, hint.Wrap(errors.New("this country is set up already"),
			"'vigie partner card FILE' writes its card, and 'vigie country setup' changes its name and addresses. "+
				"If the country key is lost, add --key-lost.")
	}
	if _, err := os.Lstat(keyFile); errors.Is(err, os.ErrNotExist) && (!st.SetUp || in.KeysLost) {
		if err := writeCountryKey(keyFile, st.Country+"/country/1"); err != nil {
			return nil, err
		}
	}
	secret, public, err := readCountryKey(keyFile)
	if st.SetUp && !in.KeysLost && (err != nil || !slices.Equal(st.CountryKeys, []string{public})) {
		return nil, hint.Wrap(fmt.Errorf("this country's setup was begun with another key than %s", keyFile),
			"Go on with 'vigie country request FILE', or name another key with 'vigie country setup --country-key'.")
	} else if err != nil {
		return nil, err
	}
	in.CountryKeys = []string{public}
	if err := cli.Check(c.SetUpCountry(ctx, &client.SetUpCountryParams{IdempotencyKey: cli.IdempotencyKey()}, in)); err != nil {
		return nil, err
	}
	if st, err = cli.Answer[client.CountryStatus](c.GetCountry(ctx, &client.GetCountryParams{})); err != nil {
		return nil, err
	}
	signed, _, err := signCertificate([]byte(st.Request), secret)
	if err != nil {
		return nil, err
	}
	params := &client.CertifyCountryParams{IdempotencyKey: cli.IdempotencyKey()}
	return st, cli.Check(c.CertifyCountry(ctx, params, client.CountryCertificate{Certificate: string(signed)}))
}

// readCountryKey reads the two files of 'vigie country key'.
func readCountryKey(file string) (secret, public string, err error) {
	s, err1 := os.ReadFile(file)
	p, err2 := os.ReadFile(file + ".pub")
	if err := cmp.Or(err1, err2); err != nil {
		return "", "", fmt.Errorf("--key: %w", err)
	}
	secret, public = strings.TrimSpace(string(s)), strings.TrimSpace(string(p))
	signer, err1 := note.NewSigner(secret)
	verifier, err2 := note.NewVerifier(public)
	if err1 != nil || err2 != nil || signer.KeyHash() != verifier.KeyHash() {
		return "", "", cli.Usagef("--key: %s and %s.pub are not the two parts of a country key; name a new file", file, file)
	}
	return secret, public, nil
}

// writeCard writes this country's card, but never over a country key.
func writeCard(file, card string) error {
	if old, err := os.ReadFile(file); err == nil && strings.HasPrefix(string(old), "PRIVATE+KEY+") {
		return cli.Usagef("%s holds a country key: name another file for the card", file)
	}
	return os.WriteFile(file, []byte(card), 0o644)
}
