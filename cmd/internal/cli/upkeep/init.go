package upkeep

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
	"strings"
	"time"

	"github.com/google/uuid"
	"github.com/spf13/cobra"

	"vigie/cluster/registry"
	"vigie/cluster/store/blob"
	"vigie/cluster/store/datadir"
	"vigie/cluster/store/seal"
	"vigie/cmd/internal/cli"
	accountcmd "vigie/cmd/internal/cli/account"
	"vigie/internal/durable"
	"vigie/internal/hint"
	"vigie/models"
	"vigie/node/account"
	"vigie/node/config"
	"vigie/node/upkeep/backup"
	"vigie/node/upkeep/offline"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// operatorKeyLife is how long the API key in a new context file is valid.
const operatorKeyLife = 90 * 24 * time.Hour

// initOutput is what 'vigie init' prints. Everything but the paths is secret.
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
	// BackupRecipient is the public key of the backups, if the cluster has drawn one.
	BackupRecipient string `json:"backup_recipient,omitempty"`

	contextFlag string // contextFlag is the flag that other commands need to find the context file, or "".
	start       string // start is the command that starts the node.
	console     string // console is the address of the web console.
	faces       config.Faces
	isPost      bool
}

// InitCmd returns the command 'vigie init'.
func InitCmd(env *cli.Env) *cobra.Command {
	cmd := &cobra.Command{
		Use: "init", Short: "Make a new cluster with this machine as its first node", Args: cli.NoArgs,
		Long: `Makes the cluster's certificate authority and keys, the first node's data folder, and
an administrator with a one-time password. Draws the key of the daily backups, unless
--backup-recipient gives one. Writes the configuration when there is none
yet, the CA certificate beside it, and a context file (mode 0600) with an API key, so
that the other commands find the cluster. Refuses a data folder that isn't empty.
A new configuration turns the second face encoder reid-0095 on if it is installed
('vigie models add'); --set faces.second.recipe= leaves it off.

A node that listens beyond loopback is for real use. It is refused with key files that
nothing seals, unless --set node.master_key=none says so, and without the second encoder,
unless faces are off or --set faces.second.recipe= says so. 'join' and 'restore' do the same.
Beside sealed key files, such a node gets no API key: sign in with 'vigie login'.`,
		Example: `  vigie init --name dakar-1 --country SEN --authority 'Direction nationale' --config /etc/vigie/vigie.yaml
  vigie serve --config /etc/vigie/vigie.yaml`,
	}
	flags := addNodeFlags(env, cmd)
	setup := addSetupFlags(cmd, "login of the first administrator")
	cmd.Flags().StringVar(&env.ContextFile, "context", "", "context file to write ($VIGIE_CONTEXT, else ~/.config/vigie/context.json)")
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		if err := setup.check(); err != nil {
			return err
		}
		c, created, err := loadOrCreateConfig(env, flags)
		if err != nil {
			return err
		}
		out, err := initCluster(cmd.Context(), env, c, setup)
		if out == nil {
			if created {
				os.Remove(c.Path()) // This run wrote the configuration, and no node uses it.
			}
			return err
		}
		return errors.Join(env.Emit(out, func(w io.Writer) { writeInit(w, out, created) }), err)
	}
	return cmd
}

// parseAdminLogin returns the value of --admin as it is stored. Nobody could sign in with a login that the API refuses.
func parseAdminLogin(text string) (string, error) {
	login, err := account.ParseLogin(text)
	if err != nil {
		return "", cli.Usagef("--admin: %v", err)
	}
	return login, nil
}

func writeInit(w io.Writer, out *initOutput, created bool) {
	cli.Row(w, "cluster", out.ClusterID)
	if created {
		cli.Row(w, "configuration", out.ConfigFile, "written, every key explained")
	}
	cli.Row(w, "data", out.DataDir)
	writeEncoders(w, out.faces)
	use := "give it to clients"
	if out.isPost {
		use = "this post's own; tablets can use the home's instead"
	}
	if out.AdminKey == "" {
		writeAccessFiles(w, out.CAFile, use, out.CAFingerprint, "")
		cli.Row(w, "context", out.ContextFile, "holds no key")
	} else {
		writeAccessFiles(w, out.CAFile, use, out.CAFingerprint, out.ContextFile)
	}
	if out.AdminPassword == "" {
		cli.Row(w, "administrator", out.AdminLogin, "has no known password; in an emergency: vigie-run user reset-password --help")
	} else {
		cli.Row(w, "administrator", out.AdminLogin, "one-time password "+out.AdminPassword)
	}
	if out.BackupRecipient != "" {
		cli.Row(w, "backups", "daily, from the first entry on", "take their key to the office: "+takeKeyCommand)
	}
	cli.Row(w, "")
	cli.Row(w, "Next:")
	cli.Row(w, "  "+out.start)
	if out.AdminPassword == "" {
		cli.Row(w, "  open "+out.console, "the post's staff sign in there, with the accounts that the home gave them")
		return
	}
	cli.Row(w, "  open "+out.console, "sign in there: the console leads through accounts, a first list and a first search")
	login := "  vigie login " + cli.ShellQuote(out.AdminLogin)
	cli.Row(w, login+out.contextFlag, "to choose a password of your own")
	cli.Row(w, "  vigie status"+out.contextFlag, "in another terminal")
	cli.Row(w, "  vigie token create"+out.contextFlag, "to add the second and third node")
	if out.CAFingerprint != "" {
		server := strings.Trim(strings.TrimPrefix(out.console, "https:"), "/")
		cli.Row(w, "")
		cli.Row(w, "Or from the office, without copying a file:")
		cli.Row(w, login+" --server "+server+" --fingerprint "+accountcmd.ShortenFingerprint(out.CAFingerprint))
	}
}

// startCommand returns the command that starts a new node. Only the service can open keys that the package's set-up sealed.
func startCommand(env *cli.Env, configFile string) string {
	if strings.HasPrefix(env.Getenv(seal.EnvMaster), "credential:") {
		return "systemctl start vigie"
	}
	return "vigie serve --config " + cli.ShellQuote(configFile)
}

// writeAccessFiles names the CA certificate and the context file of a new cluster, as far as they could be written.
func writeAccessFiles(w io.Writer, ca, use, fingerprint, context string) {
	if ca != "" {
		cli.Row(w, "CA certificate", ca, use)
		cli.Row(w, "CA fingerprint", fingerprint, "SHA-256, to compare by telephone")
	}
	if context != "" {
		cli.Row(w, "context", context, "holds an API key for 90 days; protect it, and after 'vigie login' run 'vigie key forget --revoke'")
	}
}

// initCluster creates the cluster, with more as additional first commands, and then its access files. If a file can't
// be written the cluster exists all the same, so initCluster returns the one-time secrets together with the error.
func initCluster(ctx context.Context, env *cli.Env, c *config.Config, setup *setupFlags, more ...command.Envelope) (*initOutput, error) {
	now := time.Now()
	if env.Now != nil {
		now = env.Now()
	}
	user, password, err := newFirstAdmin(ctx, setup.login, now)
	if err != nil {
		return nil, err
	}
	key, token, err := newOperatorKey(c.Node.Name, now)
	if err != nil {
		return nil, err
	}
	shipped, err := shippedDecision()
	if err != nil {
		return nil, err
	}
	commands := []command.Envelope{command.New("local", command.UserPut{User: user, Create: true})}
	if !setup.storesKey(c) {
		token = ""
	} else {
		commands = append(commands, command.New(string(user.ID), command.APIKeyPut{Key: key})) // The administrator answers for the key.
	}
	_ = c.ReadProviderFiles() // They may come later: the node does not start without them.
	settings := c.ListStated()
	commands = append(commands, command.New("local", shipped), command.New("vigie init", config.PlanSetUp(settings)))
	var backups command.BackupState
	if isHome := len(more) == 0; isHome && len(setup.recipients) == 0 && settings["backup.recipients"] == "" {
		if err := backup.DrawKey(&backups); err != nil {
			return nil, err
		}
		commands = append(commands, command.New("local", command.BackupsPut{State: backups}))
	}
	ic := initConfig(c, append(commands, more...)...)
	ic.Calibration, ic.Now = models.ShippedCalibration(), env.Now
	res, err := offline.Init(ctx, ic)
	if errors.Is(err, datadir.ErrNotEmpty) {
		return nil, hint.Wrap(fmt.Errorf("%s: %w", c.Node.DataDir, err),
			"Choose another node.data_dir, or move the old one away. To start the node that is in it: vigie serve.")
	} else if err != nil {
		return nil, fmt.Errorf("make the cluster: %w", err)
	}
	out := &initOutput{
		ClusterID: res.Cluster, NodeID: res.Node, ConfigFile: c.Path(), DataDir: c.Node.DataDir,
		AdminLogin: user.Login, AdminPassword: password, AdminKey: token, faces: c.Faces, console: "https://" + c.Advertise.API + "/",
		BackupRecipient: backups.Recipient,
	}
	out.CAFile, out.CAFingerprint, out.ContextFile, err = saveAccessFiles(env, c, res.Cluster, token)
	out.contextFlag, out.start = contextFlag(env, out.ContextFile), startCommand(env, c.Path())
	return out, errors.Join(err, setup.saveRecipients(c))
}

// initConfig describes the first node of a new cluster, which begins with the given commands.
func initConfig(c *config.Config, commands ...command.Envelope) offline.InitConfig {
	return offline.InitConfig{
		Name: c.Node.Name, Origin: c.Origin.Owner(), Commands: commands,
		DataDir: c.Node.DataDir, NodeKeyFile: c.Node.NodeKeyFile, ClusterKeyFile: c.Node.ClusterKeyFile,
		ClusterAdvertise: c.Advertise.Cluster, APIAdvertise: c.Advertise.API,
	}
}

// saveAccessFiles writes the CA certificate of a new cluster and a context file with an API key. One file may be
// written although the other fails.
func saveAccessFiles(env *cli.Env, c *config.Config, cluster, key string) (caFile, fingerprint, context string, err error) {
	ca, err := readCA(c)
	if err == nil {
		var cerr error
		caFile, fingerprint, err = writeCA(c, ca)
		context, cerr = saveContext(env, c,
			cli.Link{Server: "https://" + c.Advertise.API, CA: string(encodeCertPEM(ca)), Key: key, ClusterID: cluster})
		err = errors.Join(err, cerr)
	}
	if err != nil {
		err = hint.Wrap(fmt.Errorf("the cluster is made, but not all that leads to it: %w", err),
			"Keep what is printed above: it is told once. 'vigie serve' starts the node, and 'vigie login --server … --ca …' makes a context file.")
	}
	return caFile, fingerprint, context, err
}

// shippedDecision returns the command that puts this release's calibration in force, so that later releases with
// another calibration change nothing by themselves. Every node of this release has the file.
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

// readStopped reads from the registry of the configured node, which must be stopped.
func readStopped[T any](c *config.Config, read func(registry.Reader) (T, error)) (value T, err error) {
	key, err := seal.Load(c.Node.NodeKeyFile)
	if err != nil {
		return value, fmt.Errorf("load the node key: %w", err)
	}
	reg, err := registry.Open(filepath.Join(c.Node.DataDir, "registry.db"), key)
	if err != nil {
		return value, err
	}
	defer func() { err = errors.Join(err, reg.Close()) }()
	return read(reg)
}

// readCA returns the CA certificate, in DER form, of the configured node. The node must be stopped.
func readCA(c *config.Config) (der []byte, err error) {
	setup, err := readStopped(c, registry.Cluster.Get)
	if err != nil {
		return nil, fmt.Errorf("read the CA certificate: %w", err)
	}
	return setup.CACert, nil
}

func encodeCertPEM(der []byte) []byte {
	return pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der})
}

// writeCA writes the CA certificate beside the configuration, and returns its path and the SHA-256 of its DER form.
// The certificate of an earlier cluster is renamed and kept, because it verifies that cluster's files for a court.
func writeCA(c *config.Config, der []byte) (path, fingerprint string, err error) {
	sum := sha256.Sum256(der)
	path = filepath.Join(filepath.Dir(c.Path()), "ca.pem")
	if old, err := os.ReadFile(path); err == nil && !bytes.Equal(old, encodeCertPEM(der)) {
		was := sha256.Sum256(old)
		if err := os.Rename(path, filepath.Join(filepath.Dir(path), fmt.Sprintf("ca-before-%x.pem", was[:4]))); err != nil {
			return "", "", fmt.Errorf("keep the earlier CA certificate: %w", err)
		}
	}
	if err := durable.WriteFile(path, encodeCertPEM(der), 0o644); err != nil {
		return "", "", fmt.Errorf("write the CA certificate: %w", err)
	}
	return path, hex.EncodeToString(sum[:]), nil
}

// saveContext writes the context file and returns its path. The file goes beside the configuration if the usual path
// is taken or lies in the data folder.
func saveContext(env *cli.Env, c *config.Config, f cli.Link) (string, error) {
	path := env.NewContextPath()
	beside := cli.ContextBeside(c.Path())
	if _, err := os.Stat(path); err == nil {
		path = beside
		env.Note("%s exists and is left alone; use the new one with --context %s", env.NewContextPath(), path)
	} else if isInside(path, c.Node.DataDir) && !isInside(beside, c.Node.DataDir) {
		path = beside
		if c.Path() != config.SystemFile { // Commands find that one by themselves.
			env.Note("no key is written into the data folder, which may be stolen: use VIGIE_CONTEXT=%s", path)
		}
	}
	if err := cli.WriteContext(path, f); err != nil {
		return "", fmt.Errorf("write the context file: %w", err)
	}
	return filepath.Abs(path)
}

// contextFlag returns the flag that other commands need to find a context file, or "" for the default file.
func contextFlag(env *cli.Env, file string) string {
	if file == "" || file == env.DefaultContextPath() {
		return ""
	}
	return " --context " + cli.ShellQuote(file)
}

// isInside reports whether path lies in folder.
func isInside(path, folder string) bool {
	p, err1 := filepath.Abs(path)
	f, err2 := filepath.Abs(folder)
	rel, err := filepath.Rel(f, p)
	return errors.Join(err, err1, err2) == nil && filepath.IsLocal(rel)
}

// newFirstAdmin returns the first administrator's account and its one-time password.
func newFirstAdmin(ctx context.Context, login string, now time.Time) (watchlist.User, string, error) {
	password, hash, err := drawPassword(ctx)
	if err != nil {
		return watchlist.User{}, "", err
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

// newOperatorKey returns a new API key for the context file, and its token.
func newOperatorKey(node string, now time.Time) (watchlist.APIKey, string, error) {
	id := uuid.New()
	tok := account.NewAPIKeyToken(watchlist.KeyID(hex.EncodeToString(id[:8])))
	return watchlist.APIKey{
		ID: tok.ID, SecretHash: tok.Hash(), Role: watchlist.RoleAdministrator, Label: node + " (vigie init)",
		CreatedAt: now.UnixMilli(), ExpiresAt: now.Add(operatorKeyLife).UnixMilli(),
	}, tok.String(), nil
}
