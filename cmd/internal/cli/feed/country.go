package feed

import (
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"golang.org/x/mod/sumdb/note"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/internal/hint"
	"vigie/watchlist"
	"vigie/watchlist/feed"
)

// CountryCmd returns the command 'vigie country'.
func CountryCmd(env *cli.Env) *cobra.Command {
	online := []*cobra.Command{
		countrySetupCmd(env), countryShowCmd(env), countryRequestCmd(env), countryInstallCmd(env), countryEpochCmd(env), countryReturnedCmd(env),
		readCountryArg(env, countryResumeCmd(env)),
		countryReplaceKeysCmd(env),
	}
	for _, cmd := range online {
		env.WithLinkFlags(cmd)
	}
	return cli.Group("country", "Manage the keys and the certificate that identify this country to partners",
		`Partner countries trust this country's offline keys, which are never stored on a node. The
offline keys sign a certificate that lists the online keys that may sign for the country:

  vigie country key COUNTRY.key                      on a machine without a network
  vigie country setup --name … --country-key COUNTRY.key.pub
  vigie country request request.txt                  writes the text to sign
  vigie country sign request.txt --with COUNTRY.key  on the machine without a network
  vigie country install request.txt

Then exchange cards with partners: 'vigie partner card', 'vigie partner add'. If one key is
enough and may be used on a networked machine, 'vigie partner init' does all of this at
once.

When a node's keys may have been stolen, revoke them. 'vigie cluster stolen' takes the first
step by itself. The second is needed if 'vigie partner status' says that a partner has a
history that this country never signed.

  vigie country replace-keys --reason …
  vigie country new-epoch --reason …
  vigie country request …, vigie country sign …, vigie country install …`,
		append(online, countryKeyCmd(env), countrySignCmd(env))...)
}

func countryKeyCmd(env *cli.Env) *cobra.Command {
	name := ""
	cmd := &cobra.Command{
		Use: "key FILE", Short: "Make an offline key of the country", Args: cli.ExactArgs(1, "the file to write"),
		Long: `Writes the secret key to FILE and its public part to FILE.pub. Keep FILE on a disk or USB
stick in a safe, and a copy in another safe. You can make several keys and require two
signatures (--threshold of 'vigie country setup'). Then no single person can sign for the
country, and losing one key does no harm.`,
		Example: "  vigie country key /media/usb/senegal-1.key --name SEN/country/1",
		RunE: func(_ *cobra.Command, args []string) error {
			err := writeCountryKey(args[0], name)
			return env.Confirm(err, "secret key in %s, public part in %s.pub", args[0], args[0])
		},
	}
	cmd.Flags().StringVar(&name, "name", "country/1", "a name for the key, shown in certificates")
	return cmd
}

// writeCountryKey writes a new country key to file, and its public part beside it.
func writeCountryKey(file, name string) error {
	secret, public, err := note.GenerateKey(rand.Reader, name)
	if err != nil {
		return cli.Usagef("--name: no spaces and no plus sign, such as SEN/country/1")
	}
	for _, f := range []string{file, file + ".pub"} {
		if _, err := os.Lstat(f); !errors.Is(err, os.ErrNotExist) {
			return cli.Usagef("%s exists; a key never replaces another", f)
		}
	}
	if err := errors.Join(cli.WriteSecret(file, []byte(secret+"\n")), cli.WriteSecret(file+".pub", []byte(public+"\n"))); err != nil {
		return fmt.Errorf("write the key: %w", err)
	}
	return nil
}

func countrySetupCmd(env *cli.Env) *cobra.Command {
	in, keys := client.CountryInput{}, []string{}
	cmd := &cobra.Command{
		Use: "setup", Short: "Create this cluster's keys for partners, or change its card", Args: cli.NoArgs,
		Long: `The first time, give the public parts of the offline keys with --country-key. Later, use the
command to change the name and the addresses. --new-key creates another online key, which
the offline keys must then certify. After a change of address, send the partners a new card.
To move, first give the old and the new address: edge posts then learn the new one.`,
		Example: "  vigie country setup --name 'Police nationale, DPAF' --address sn1.example:8445 --country-key senegal-1.key.pub",
		RunE: func(cmd *cobra.Command, _ []string) error {
			for _, f := range keys {
				b, err := os.ReadFile(f)
				if err != nil {
					return err
				}
				in.CountryKeys = append(in.CountryKeys, strings.TrimSpace(string(b)))
			}
			before, err := cli.Answer[client.CountryStatus](env.Client().GetCountry(cmd.Context(), &client.GetCountryParams{}))
			if err != nil {
				return err
			}
			err = cli.Check(env.Client().SetUpCountry(cmd.Context(), &client.SetUpCountryParams{IdempotencyKey: cli.IdempotencyKey()}, in))
			return env.Confirm(err, "%s", describeSetup(before, in))
		},
	}
	f := cmd.Flags()
	f.StringVar(&in.Name, "name", "", "the name of your service, as partners will see it (required)")
	f.StringArrayVar(&in.Addresses, "address", nil,
		"HOST:PORT at which partners reach a node's listen.partners; may be repeated")
	f.StringArrayVar(&keys, "country-key", nil, "file with the public part of an offline key; may be repeated")
	f.IntVar(&in.Threshold, "threshold", 1, "how many offline keys must sign a certificate")
	f.BoolVar(&in.KeysLost, "key-lost", false, "take --country-key in place of lost keys; every partner must then replace the card")
	f.BoolVar(&in.NewKey, "new-key", false, "create another online key")
	cli.RequireFlags(cmd, "give --name, the service as partners shall know it", "name")
	return cmd
}

// describeSetup says what follows a setup. The offline keys certify keys, and neither the name nor the addresses.
func describeSetup(before *client.CountryStatus, in client.CountryInput) string {
	next := "set up; next: vigie partner card FILE, and send the card to each partner"
	if !before.Certified || before.KeysUnsigned || in.NewKey || in.KeysLost {
		next = "set up; next: vigie country request FILE"
	}
	isOld := func(address string) bool { return slices.Contains(before.Addresses, address) }
	added := slices.DeleteFunc(slices.Clone(in.Addresses), isOld)
	if len(added) == 0 || len(before.Addresses) == 0 {
		return next
	}
	if len(added) == len(in.Addresses) {
		return next + ". Edge posts learn a new address only beside one that they have. If the old one still works, " +
			"run this again with both. Otherwise run 'vigie cluster post home ADDRESS' at each post."
	}
	return next + ". Give up an old address only once 'vigie cluster post list' shows that every edge post has the new ones."
}

func fetchCountryStatus(env *cli.Env, cmd *cobra.Command) (*client.CountryStatus, error) {
	st, err := cli.Answer[client.CountryStatus](env.Client().GetCountry(cmd.Context(), &client.GetCountryParams{}))
	if err == nil && !st.SetUp && cmd.Name() != "show" {
		err = hint.Wrap(errors.New("this country is not set up for partners"),
			"Begin with 'vigie partner init', or with 'vigie country setup'.")
	}
	return st, err
}

func countryShowCmd(env *cli.Env) *cobra.Command {
	return &cobra.Command{
		Use: "show", Short: "Show keys, certificate and fingerprint", Args: cli.NoArgs,
		Example: "  vigie country show",
		RunE: func(cmd *cobra.Command, _ []string) error {
			st, err := fetchCountryStatus(env, cmd)
			if err != nil {
				return err
			}
			return env.Emit(st, func(w io.Writer) {
				cli.Row(w, "country", st.Country)
				if !st.SetUp {
					cli.Row(w, "set up", "no: vigie country setup")
					return
				}
				cli.Row(w, "name", st.Name)
				cli.Row(w, "addresses", cli.Dash(strings.Join(st.Addresses, ", ")))
				cli.Row(w, "fingerprint", st.Fingerprint)
				cli.Fieldf(w, "offline keys", "%d, of which %d sign", len(st.CountryKeys), st.Threshold)
				cli.Row(w, "epoch", st.Epoch)
				cli.Row(w, "certificate", describeCertificate(st))
				if st.KeysUnsigned {
					cli.Row(w, "new keys", "NOT SIGNED, so partners still accept the old ones: 'vigie country request', 'sign', 'install'")
				}
			})
		},
	}
}

func describeCertificate(st *client.CountryStatus) string {
	switch {
	case st.Certified:
		text := fmt.Sprintf("number %d, in force until %s", st.Serial, st.CertifiedUntil.UTC().Format(time.DateOnly))
		if time.Until(st.CertifiedUntil) < 60*24*time.Hour {
			text += ": have the next one signed soon, or partners get nothing new ('vigie country request', 'sign', 'install')"
		}
		return text
	case st.Serial == 0:
		return "none: partners get nothing yet; 'vigie country request', 'sign', 'install'"
	}
	return fmt.Sprintf("number %d is not good for epoch %d, or has ended: partners get nothing new; "+
		"'vigie country request', 'sign', 'install'", st.Serial, st.Epoch)
}

func countryRequestCmd(env *cli.Env) *cobra.Command {
	var without []string
	cmd := &cobra.Command{
		Use: "request FILE", Short: "Write a certificate for the offline keys to sign", Args: cli.ExactArgs(1, "the file to write"),
		Long: `The certificate covers this cluster's online keys for two years, and only in the current
epoch. After a restore, the offline keys must sign again. --without leaves a key out, which
revokes that key.`,
		Example: "  vigie country request request.txt",
		RunE: func(cmd *cobra.Command, args []string) error {
			st, err := fetchCountryStatus(env, cmd)
			if err != nil {
				return err
			}
			request, err := removeOnlineKeys(st.Request, without)
			if err != nil {
				return err
			}
			if err := cli.WriteSecret(args[0], []byte(request)); err != nil {
				return fmt.Errorf("write the request: %w", err)
			}
			return env.Say("written; next, where the offline key is: vigie country sign %s --with KEYFILE", args[0])
		},
	}
	cmd.Flags().StringArrayVar(&without, "without",
		nil, "an online key to revoke, or its name up to the first plus sign; may be repeated")
	return cmd
}

// removeOnlineKeys removes the named online keys from the text of a certificate request.
func removeOnlineKeys(request string, keys []string) (string, error) {
	if len(keys) == 0 {
		return request, nil
	}
	c, err := feed.ParseRequest([]byte(request))
	if err != nil {
		return "", err
	}
	for _, key := range keys {
		before := len(c.Keys)
		c.Keys = slices.DeleteFunc(c.Keys, func(k feed.FeedKey) bool {
			name, _, _ := strings.Cut(k.Key, "+")
			return k.Key == key || name == key
		})
		if len(c.Keys) == before {
			return "", hint.Wrap(fmt.Errorf("no online key %s", key), "'vigie country show --json' has them as feed_keys.")
		}
	}
	if len(c.Keys) == 0 {
		return "", hint.Wrap(errors.New("no online key would be left"), "Draw another first: 'vigie country setup --new-key'.")
	}
	return c.Text(), nil
}

func countrySignCmd(env *cli.Env) *cobra.Command {
	with := ""
	cmd := &cobra.Command{
		Use: "sign FILE --with KEYFILE", Short: "Sign a certificate with an offline key; needs no node",
		Args:    cli.ExactArgs(1, "the file of 'vigie country request'"),
		Long:    "Shows what is signed and adds the signature to the file. Where several keys must sign, carry the file from one to the next.",
		Example: "  vigie country sign request.txt --with /media/usb/senegal-1.key",
		RunE: func(_ *cobra.Command, args []string) error {
			b, err := os.ReadFile(args[0])
			if err != nil {
				return err
			}
			secret, err := os.ReadFile(with)
			if err != nil {
				return err
			}
			signed, c, err := signCertificate(b, strings.TrimSpace(string(secret)))
			if err != nil {
				return err
			}
			if err := cli.WriteSecret(args[0], signed); err != nil {
				return fmt.Errorf("write the certificate: %w", err)
			}
			return env.Emit(toSignedCertificate(c), func(w io.Writer) {
				cli.Fieldf(w, "signed: certificate", "%d of %s", c.Serial, c.Origin)
				for _, k := range c.Keys {
					cli.Row(w, "online key", k.Key)
					cli.Fieldf(w, "  for epochs", "%d to %d, until %s", k.From, k.To, time.UnixMilli(k.Until).UTC().Format(time.DateOnly))
				}
				cli.Row(w, "next", "vigie country install "+args[0])
			})
		},
	}
	cmd.Flags().StringVar(&with, "with", "", "file of the offline key (required)")
	cli.RequireFlags(cmd, "give --with, the file of the offline key", "with")
	return cmd
}

type signedCertificate struct {
	Origin watchlist.Country `json:"origin"`
	Serial uint64            `json:"serial"`
	Keys   []string          `json:"keys"`
}

func toSignedCertificate(c feed.Certificate) signedCertificate {
	out := signedCertificate{Origin: c.Origin, Serial: c.Serial}
	out.Keys = watchlist.Map(c.Keys, func(k feed.FeedKey) string { return k.Key })
	return out
}

// signCertificate adds a signature to a certificate, which may already have others.
func signCertificate(b []byte, secret string) ([]byte, feed.Certificate, error) {
	c, err := feed.ParseRequest(b)
	if err != nil {
		return nil, c, hint.Wrap(errors.New("the file is no certificate"), "Take the file of 'vigie country request' unchanged.")
	}
	signer, err := note.NewSigner(secret)
	if err != nil {
		return nil, c, errors.New("the key file holds no offline key")
	}
	n := &note.Note{Text: c.Text()}
	if strings.Contains(string(b), "\n\n") {
		known, err := watchlist.TryMap(c.Country.Keys, note.NewVerifier)
		if err != nil {
			return nil, c, err
		}
		if n, err = note.Open(b, note.VerifierList(known...)); err != nil {
			return nil, c, errors.New("the signatures that the file has are not of the country's keys")
		}
	}
	out, err := note.Sign(n, signer)
	return out, c, err
}

func countryInstallCmd(env *cli.Env) *cobra.Command {
	return &cobra.Command{
		Use: "install FILE", Short: "Install a signed certificate", Args: cli.ExactArgs(1, "the signed file"),
		Long:    "Partners then trust only the online keys that the certificate lists.",
		Example: "  vigie country install request.txt",
		RunE: func(cmd *cobra.Command, args []string) error {
			b, err := os.ReadFile(args[0])
			if err != nil {
				return err
			}
			params := &client.CertifyCountryParams{IdempotencyKey: cli.IdempotencyKey()}
			err = cli.Check(env.Client().CertifyCountry(cmd.Context(), params, client.CountryCertificate{Certificate: string(b)}))
			return env.Confirm(err, "in force; next: vigie partner card FILE")
		},
	}
}

func countryEpochCmd(env *cli.Env) *cobra.Command {
	var preview cli.Preview
	in := client.EpochInput{}
	cmd := &cobra.Command{
		Use: "new-epoch --reason TEXT", Short: "Start a new epoch of the feeds after a loss of data", Args: cli.NoArgs,
		Long: `Partners refuse a feed that lacks changes which they have already verified, because it could
be forged. They also refuse the feed of a cluster that has lost its latest changes.
'vigie partner status' shows this. In a new epoch, partners accept the feed again once the
offline key has signed: 'vigie country request', 'sign', 'install'.

'vigie restore' and 'vigie recover' start a new epoch automatically, and so does a sole
voter that was put back to a snapshot. In those cases, partners and posts send the lost
changes back. With this command, you give up the lost changes.`,
		Example: "  vigie country new-epoch --reason 'the list was put back by hand after the fire in Tambacounda'",
		RunE: func(cmd *cobra.Command, _ []string) error {
			st, err := fetchCountryStatus(env, cmd)
			if err != nil {
				return err
			}
			if goOn, err := preview.Confirm(cmd.Context(), env, client.PlannedChange{OpenEpoch: true}); !goOn {
				return err
			}
			in.Epoch = st.Epoch
			err = cli.Check(env.Client().OpenEpoch(cmd.Context(), &client.OpenEpochParams{IdempotencyKey: cli.IdempotencyKey()}, in))
			return env.Confirm(err, "epoch %d; next: vigie country request FILE", in.Epoch+1)
		},
	}
	cli.AddReasonFlag(cmd, &in.Reason, "say why: --reason TEXT, at least 10 characters")
	return preview.AddFlags(cmd)
}

func countryReplaceKeysCmd(env *cli.Env) *cobra.Command {
	var preview cli.Preview
	in := client.CountryKeysInput{}
	cmd := &cobra.Command{
		Use:   "replace-keys --reason TEXT",
		Short: "Replace the keys that identify this country to partners and edge posts", Args: cli.NoArgs,
		Long: `Creates new TLS, recipient and online keys, and new secrets for all feeds. The offline keys
stay.

Edge posts move to the new keys at their next contact; unused invitations end. Partners move
once the offline key has signed: 'vigie country request', 'sign', 'install'.
'vigie partner status' and 'vigie cluster post list' show who is missing.

Then make a backup: earlier backups contain keys that nobody accepts any more. After a
restore, let partners and posts give back what was lost first, because they need the old
keys.`,
		Example: "  vigie country replace-keys --reason 'a disk was sent for repair without being erased'",
		RunE: func(cmd *cobra.Command, _ []string) error {
			st, err := cli.Answer[client.CountryStatus](env.Client().GetCountry(cmd.Context(), &client.GetCountryParams{}))
			if err != nil {
				return err
			}
			if goOn, err := preview.Confirm(cmd.Context(), env, client.PlannedChange{ReplaceKeys: true}); !goOn {
				return err
			}
			err = cli.Check(env.Client().ReplaceCountryKeys(cmd.Context(), in))
			if cli.ProblemCode(err) == "not_found" {
				return hint.Wrap(err, "This cluster has no keys for partners or edge posts, so there is nothing to replace.")
			}
			if !st.SetUp {
				return env.Confirm(err, "replaced; next: 'vigie cluster post list', and a new backup")
			}
			return env.Confirm(err, "new keys are drawn, but partners accept the old ones until the offline key signs; "+
				"next: vigie country request FILE")
		},
	}
	cli.AddReasonFlag(cmd, &in.Reason, "say why: --reason TEXT, at least 10 characters")
	return preview.AddFlags(cmd)
}
