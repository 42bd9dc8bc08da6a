package node

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/pem"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"time"

	"github.com/google/uuid"
	"github.com/spf13/cobra"

	"vigie/api/auth"
	"vigie/cluster"
	"vigie/cluster/blob"
	"vigie/cluster/registry"
	"vigie/cluster/seal"
	"vigie/internal/cli"
	"vigie/internal/config"
	"vigie/internal/hint"
	"vigie/models"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// operatorKeyLife is how long the API key that init writes into the context
// file works.
const operatorKeyLife = 90 * 24 * time.Hour

// initOutput is what `vigie init` prints. All but the paths is secret.
type initOutput struct {
	ClusterID     string           `json:"cluster_id"`
	NodeID        watchlist.NodeID `json:"node_id"`
	ConfigFile    string           `json:"config_file"`
	DataDir       string           `json:"data_dir"`
	CAFile        string           `json:"ca_file"`
	CAFingerprint string           `json:"ca_fingerprint"`
	ContextFile   string           `json:"context_file"`
	AdminLogin    string           `json:"admin_login"`
	AdminPassword string           `json:"admin_password"`
	AdminKey      string           `json:"admin_key"`

	use string // the flag by which other commands find the context file, "" when they do without
}

// InitCmd returns the command 'vigie init'.
func InitCmd(env *cli.Env) *cobra.Command {
	login := "admin"
	cmd := &cobra.Command{
		Use: "init", Short: "Make a new cluster with this machine as its first node", Args: cli.NoArgs,
		Long: `Makes the cluster's certificate authority and keys, the first node's data folder, and
an administrator with a one-time password. Writes the configuration when there is none
yet, the CA certificate beside it, and a context file (mode 0600) with an API key, so
that the other commands find the cluster. Refuses a data folder that isn't empty.`,
		Example: "  vigie init --name dakar-1 --country SEN --authority 'Direction nationale' --config /etc/vigie/vigie.yaml\n  vigie serve --config /etc/vigie/vigie.yaml",
	}
	flags := addNewNodeFlags(env, cmd)
	cmd.Flags().StringVar(&login, "admin", login, "login of the first administrator")
	cmd.Flags().StringVar(&env.ContextFile, "context", "", "context file to write ($VIGIE_CONTEXT, else ~/.config/vigie/context.json)")
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		c, created, err := newNodeConfig(env, flags)
		if err != nil {
			return err
		}
		out, err := initCluster(cmd.Context(), env, c, login)
		if out == nil {
			if created {
				os.Remove(c.Path()) // it was ours, and describes nothing
			}
			return err
		}
		return errors.Join(env.Emit(out, func(w io.Writer) { writeInit(w, out, created) }), err)
	}
	return cmd
}

func writeInit(w io.Writer, out *initOutput, created bool) {
	cli.Row(w, "cluster", out.ClusterID)
	if created {
		cli.Row(w, "configuration", out.ConfigFile, "written, every key explained")
	}
	cli.Row(w, "data", out.DataDir)
	writeLinks(w, out.CAFile, "give it to clients", out.CAFingerprint, out.ContextFile)
	cli.Row(w, "administrator", out.AdminLogin, "one-time password "+out.AdminPassword)
	cli.Row(w, "")
	cli.Row(w, "Next:")
	cli.Row(w, "  vigie serve --config "+cli.ShellQuote(out.ConfigFile))
	cli.Row(w, "  vigie status"+out.use, "in another terminal")
	cli.Row(w, "  vigie token create"+out.use, "to add the second and third node: vigie join --token …")
	cli.Row(w, "  vigie login "+out.AdminLogin+out.use, "to choose a password of your own")
}

// writeLinks names the files that lead to a new cluster, as far as they could be written.
func writeLinks(w io.Writer, ca, use, fingerprint, context string) {
	if ca != "" {
		cli.Row(w, "CA certificate", ca, use)
		cli.Row(w, "CA fingerprint", fingerprint, "SHA-256, to compare by telephone")
	}
	if context != "" {
		cli.Row(w, "context", context, "holds an API key for 90 days; protect it")
	}
}

// initCluster makes the cluster, with more commands for it, then the files that lead to it. When
// one of these can't be written, the cluster is there all the same: what is told once, such as
// the password, comes beside the error.
func initCluster(ctx context.Context, env *cli.Env, c *config.Config, login string, more ...command.Envelope) (*initOutput, error) {
	now := time.Now()
	user, password, err := firstAdmin(ctx, login, now)
	if err != nil {
		return nil, err
	}
	key, token, err := operatorKey(c.Node.Name, now)
	if err != nil {
		return nil, err
	}
	shipped, err := shippedDecision()
	if err != nil {
		return nil, err
	}
	res, err := cluster.Init(ctx, cluster.InitConfig{
		DataDir: c.Node.DataDir, NodeKeyFile: c.Node.NodeKeyFile, ClusterKeyFile: c.Node.ClusterKeyFile, Name: c.Node.Name,
		Origin:           watchlist.Origin{Country: watchlist.Country(c.Origin.Country), Authority: c.Origin.Authority},
		ClusterAdvertise: c.Advertise.Cluster, APIAdvertise: c.Advertise.API,
		Commands: append([]command.Envelope{
			command.New("local", command.UserPut{User: user, Create: true}),
			command.New(string(user.ID), command.APIKeyPut{Key: key}), // who answers for what is done with it
			command.New("local", shipped),
		}, more...),
	})
	if errors.Is(err, cluster.ErrNotEmpty) {
		return nil, hint.Wrap(fmt.Errorf("%s: %w", c.Node.DataDir, err), "Choose another node.data_dir, or move the old one away. To start the node that is in it: vigie serve.")
	} else if err != nil {
		return nil, fmt.Errorf("make the cluster: %w", err)
	}
	out := &initOutput{
		ClusterID: res.Cluster, NodeID: res.Node, ConfigFile: c.Path(), DataDir: c.Node.DataDir,
		AdminLogin: user.Login, AdminPassword: password, AdminKey: token,
	}
	out.CAFile, out.CAFingerprint, out.ContextFile, err = leadTo(env, c, res.Cluster, token)
	out.use = contextFlag(env, out.ContextFile)
	return out, err
}

// leadTo writes the files that lead to a cluster that was just made: its CA certificate and a
// context file with an API key. One of them may be written when the other can't.
func leadTo(env *cli.Env, c *config.Config, cluster, key string) (caFile, fingerprint, context string, err error) {
	ca, err := readCA(c)
	if err == nil {
		var cerr error
		caFile, fingerprint, err = writeCA(c, ca)
		context, cerr = newContext(env, c, cli.Link{Server: "https://" + c.Advertise.API, CA: string(pemCert(ca)), Key: key, ClusterID: cluster})
		err = errors.Join(err, cerr)
	}
	if err != nil {
		err = hint.Wrap(fmt.Errorf("the cluster is made, but not all that leads to it: %w", err),
			"Keep what is printed above: it is told once. 'vigie serve' starts the node, and 'vigie login --server … --ca …' makes a context file.")
	}
	return caFile, fingerprint, context, err
}

// shippedDecision records what the release of the first node brings as the first
// calibration in force: later releases that bring another one change nothing by
// themselves. Every node of this release keeps the file.
func shippedDecision() (command.CalibrationPut, error) {
	c, err := models.DefaultCalibration()
	if err != nil {
		return command.CalibrationPut{}, fmt.Errorf("the built-in calibration: %w", err)
	}
	return command.CalibrationPut{
		Version: c.Version(), Model: c.Model(), File: blob.Name(models.ShippedCalibration()), Shipped: true,
		Reason: "shipped with the release that made the cluster",
	}, nil
}

// readCA gives the CA certificate of the node that the configuration names, in
// DER form. The node must not run.
func readCA(c *config.Config) (der []byte, err error) {
	key, err := seal.Load(c.Node.NodeKeyFile)
	if err != nil {
		return nil, fmt.Errorf("load the node key: %w", err)
	}
	reg, err := registry.Open(filepath.Join(c.Node.DataDir, "registry.db"), key)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, reg.Close()) }()
	setup, err := reg.Cluster()
	if err != nil {
		return nil, fmt.Errorf("read the CA certificate: %w", err)
	}
	return setup.CACert, nil
}

func pemCert(der []byte) []byte {
	return pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der})
}

// writeCA writes the CA certificate beside the configuration and gives its path
// and the SHA-256 of its DER form. One of an earlier cluster gets another name: files for a
// court are verified with it.
func writeCA(c *config.Config, der []byte) (path, fingerprint string, err error) {
	sum := sha256.Sum256(der)
	path = filepath.Join(filepath.Dir(c.Path()), "ca.pem")
	if old, err := os.ReadFile(path); err == nil && !bytes.Equal(old, pemCert(der)) {
		was := sha256.Sum256(old)
		if err := os.Rename(path, filepath.Join(filepath.Dir(path), fmt.Sprintf("ca-before-%x.pem", was[:4]))); err != nil {
			return "", "", fmt.Errorf("keep the earlier CA certificate: %w", err)
		}
	}
	if err := os.WriteFile(path, pemCert(der), 0o644); err != nil {
		return "", "", fmt.Errorf("write the CA certificate: %w", err)
	}
	return path, hex.EncodeToString(sum[:]), nil
}

// newContext writes the context file. One that leads to another cluster is left
// alone, and the new one goes beside the configuration; so does one that would be in the
// data folder.
func newContext(env *cli.Env, c *config.Config, f cli.Link) (string, error) {
	path := env.ContextPath()
	beside := filepath.Join(filepath.Dir(c.Path()), "context.json")
	if _, err := os.Stat(path); err == nil {
		path = beside
		env.Note("%s exists and is left alone; use the new one with --context %s", env.ContextPath(), path)
	} else if inside(path, c.Node.DataDir) && !inside(beside, c.Node.DataDir) {
		path = beside
		env.Note("no key is written into the data folder, which may be stolen: use VIGIE_CONTEXT=%s", path)
	}
	if err := cli.WriteContext(path, f); err != nil {
		return "", fmt.Errorf("write the context file: %w", err)
	}
	return filepath.Abs(path)
}

// contextFlag is what other commands need to find a context file, "" for the one that they take.
func contextFlag(env *cli.Env, file string) string {
	if file == "" || file == env.DefaultContextPath() {
		return ""
	}
	return " --context " + cli.ShellQuote(file)
}

// inside reports whether a path is in a folder.
func inside(path, folder string) bool {
	p, err1 := filepath.Abs(path)
	f, err2 := filepath.Abs(folder)
	rel, err := filepath.Rel(f, p)
	return errors.Join(err, err1, err2) == nil && filepath.IsLocal(rel)
}

// firstAdmin makes the first administrator, with a one-time password.
func firstAdmin(ctx context.Context, login string, now time.Time) (watchlist.User, string, error) {
	password, err := cli.OneTimePassword()
	if err != nil {
		return watchlist.User{}, "", err
	}
	h, err := auth.NewHasher(auth.DefaultParams(), 1)
	if err != nil {
		return watchlist.User{}, "", err
	}
	hash, err := h.Hash(ctx, password)
	if err != nil {
		return watchlist.User{}, "", fmt.Errorf("hash the password: %w", err)
	}
	id, err := uuid.NewV7()
	if err != nil {
		return watchlist.User{}, "", err
	}
	return watchlist.User{
		ID: watchlist.UserID(id.String()), Login: login, Role: watchlist.RoleAdministrator, PasswordHash: hash,
		CreatedAt: now.UnixMilli(), MustChange: true,
	}, password, nil
}

// operatorKey makes the API key of the context file.
func operatorKey(node string, now time.Time) (watchlist.APIKey, string, error) {
	id := uuid.New()
	tok, err := auth.NewAPIKeyToken(watchlist.KeyID(hex.EncodeToString(id[:8])))
	if err != nil {
		return watchlist.APIKey{}, "", err
	}
	return watchlist.APIKey{
		ID: tok.ID, SecretHash: tok.Hash(), Role: watchlist.RoleAdministrator, Label: "operator of " + node + " (vigie init)",
		CreatedAt: now.UnixMilli(), ExpiresAt: now.Add(operatorKeyLife).UnixMilli(),
	}, tok.String(), nil
}
