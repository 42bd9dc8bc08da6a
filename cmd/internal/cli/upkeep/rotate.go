package upkeep

import (
	"crypto/x509"
	"encoding/pem"
	"io"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/watchlist/command"
)

func keysCmd(env *cli.Env) *cobra.Command {
	var out string
	cmd := &cobra.Command{
		Use: "keys", Short: "Show the state of a node's keys and of the certificate authority", Args: cli.NoArgs,
		Long: `Shows which keys are being replaced, the progress, and which nodes delay the work. --out
writes the certificates with which clients verify the nodes. While the authority is being
replaced, there are two certificates, and the new certificate is also written alone:
FILE-new.pem beside FILE.pem. Install FILE-new.pem on tablets, because Android reads only
the first certificate of a file.`,
		RunE: func(cmd *cobra.Command, _ []string) error {
			st, err := cli.Answer[client.DataKeys](env.Client().GetDataKeys(cmd.Context()))
			if err != nil {
				return err
			}
			if err := env.UpdateCA(st.Authority.Certificates); err != nil {
				return err
			}
			if out != "" {
				if err := writeCertificates(env, out, st.Authority.Certificates); err != nil {
					return err
				}
				env.Note("wrote %s", out)
			}
			return env.Emit(st, func(w io.Writer) { writeKeys(w, st) })
		},
	}
	cmd.Flags().StringVar(&out, "out", "", "file for the authority's certificates (PEM)")
	return cmd
}

// writeCertificates writes the authorities' certificates to path and, during a rotation, the new one alone beside it.
func writeCertificates(env *cli.Env, path, bundle string) error {
	if err := os.WriteFile(path, []byte(bundle+"\n"), 0o644); err != nil {
		return err
	}
	_, rest := pem.Decode([]byte(bundle))
	next, _ := pem.Decode(rest)
	if info, err := os.Lstat(path); next == nil || err != nil || !info.Mode().IsRegular() { // Nothing goes beside /dev/stdout.
		return err
	}
	ext := filepath.Ext(path)
	alone := strings.TrimSuffix(path, ext) + "-new" + ext
	if err := os.WriteFile(alone, pem.EncodeToMemory(next), 0o644); err != nil {
		return err
	}
	env.Note("%s holds both certificates; %s holds the new one alone, for tablets, which take only the first of a file", path, alone)
	return nil
}

func writeKeys(w io.Writer, st *client.DataKeys) {
	node, all, tls := "one, for everything that is stored", "one, for everything that is shared", "one, known to all members"
	if st.Node.Resealing {
		node = "replaced; old data is being sealed anew"
		cli.Row(w, "looked at", st.Node.Done)
	}
	if st.Cluster.Retiring {
		all = "replaced; the earlier one goes once no member needs it"
	}
	if st.Tls.Replacing {
		tls = "being replaced; the next one is used once all members know it"
	}
	cli.Row(w, "node key", node)
	cli.OptionalField(w, "problem", st.Node.Problem)
	cli.Row(w, "cluster key", all)
	cli.FieldEach(w, "  waits for", st.Cluster.WaitsFor)
	cli.Row(w, "TLS key", tls)
	cli.FieldEach(w, "  waits for", st.Tls.WaitsFor)
	cli.Row(w, "authority", map[client.DataKeysAuthorityStep]string{
		client.DataKeysAuthorityStepSettled:    "one",
		client.DataKeysAuthorityStepAccepting:  "being replaced, step 1 of 3: members accept the next one",
		client.DataKeysAuthorityStepCertifying: "being replaced, step 2 of 3: members take certificates of the next one",
		client.DataKeysAuthorityStepReady: "being replaced, step 3 of 3: " +
			"give clients the certificates ('vigie cluster keys --out ca.pem'), then 'vigie cluster rotate authority --finish'",
	}[st.Authority.Step])
	for block, rest := pem.Decode([]byte(st.Authority.Certificates)); block != nil; block, rest = pem.Decode(rest) {
		if cert, err := x509.ParseCertificate(block.Bytes); err == nil {
			cli.Row(w, "  SHA-256", command.AuthorityName(cert.Raw), "until "+cert.NotAfter.Format(time.DateOnly))
		}
	}
	cli.FieldEach(w, "  waits for", st.Authority.WaitsFor)
	cli.FieldEach(w, "  goes on without", st.Authority.Absent)
}

const rotateLong = `'node' replaces the key that encrypts this node's own data. 'cluster' replaces the key that
encrypts the data shared by all nodes; every member must be reachable. Old data is encrypted
again in the background, and the old key is destroyed when nothing needs it. A copy of the
old key cannot read new data. Make a backup afterwards.

'tls' replaces the key that identifies this node to the other nodes. The new key is used
once all members know it, so first remove any member that will never return.

'authority' replaces the cluster's certificate authority, in three steps. First the members
accept the new authority, and then they get certificates from it. These two steps are
automatic. API clients need the new authority's certificate too:
'vigie cluster keys --out ca.pem' writes both certificates, and the new certificate alone as
ca-new.pem, for tablets. In the third step, you retire the old authority with --finish. Each
step waits for absent nodes, unless you name them with --without NODE. Such a node finds the
new authority when it returns.

'vigie cluster keys' shows the progress.`

func rotateCmd(env *cli.Env) *cobra.Command {
	var reason string
	var finish bool
	var without []string
	cmd := &cobra.Command{
		Use: "rotate node|cluster|tls|authority", Short: "Replace a key or the certificate authority while the cluster runs",
		Long: rotateLong, Example: `  vigie cluster rotate node --reason 'yearly'
  vigie cluster rotate authority --reason 'a node was stolen'
  vigie cluster rotate authority --without kidira-2 --reason 'its link is cut until May'
  vigie cluster rotate authority --finish --reason 'all clients have the new certificate'`,
		Args: cli.ExactArgs(1, "node, cluster, tls or authority"),
		RunE: func(cmd *cobra.Command, args []string) error {
			switch {
			case reason == "":
				return cli.Usagef("--reason is required")
			case args[0] != "authority" && (finish || len(without) > 0):
				return cli.Usagef("--finish and --without are for the authority")
			case finish && len(without) > 0:
				return cli.Usagef("give --without first, then --finish")
			}
			c := env.Client()
			in := client.KeyRotation{Key: client.KeyRotationKey(args[0]), Reason: reason, Finish: finish}
			for _, name := range without {
				_, id, err := findMember(cmd.Context(), env, name)
				if err != nil {
					return err
				}
				in.Without = append(in.Without, id)
			}
			if finish { // Store the new CA first, so that this context file keeps working.
				st, err := cli.Answer[client.DataKeys](c.GetDataKeys(cmd.Context()))
				if err != nil {
					return err
				}
				if err := env.UpdateCA(st.Authority.Certificates); err != nil {
					return err
				}
			}
			st, err := cli.Answer[client.DataKeys](c.RotateDataKey(cmd.Context(), in))
			if err != nil {
				return err
			}
			err = env.UpdateCA(st.Authority.Certificates)
			return env.Confirm(err, "%s", rotationMessage(args[0], finish))
		},
	}
	cmd.Flags().StringVar(&reason, "reason", "", "why (required)")
	cmd.Flags().BoolVar(&finish, "finish", false, "retire the old certificate authority")
	cmd.Flags().StringSliceVar(&without, "without", nil, "do not wait for this node (name or id)")
	return env.ReadArg(cmd, 0, "the key", cli.AsUsageReader(cli.Choose("node", "cluster", "tls", "authority").Read))
}

func rotationMessage(key string, finish bool) string {
	switch {
	case finish:
		return "The earlier authority counts no more."
	case key == "authority":
		return "The authority is being replaced. 'vigie cluster keys' says who is waited for, and what to do."
	case key == "tls":
		return "The TLS key is being replaced. 'vigie cluster keys' says when it is done."
	}
	return "The " + key + " key was replaced. 'vigie cluster keys' says when the old one is gone."
}
