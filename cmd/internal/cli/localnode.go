package cli

import (
	"cmp"
	"context"
	"errors"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"strings"

	"vigie/cluster/member/transport"
	"vigie/internal/hint"
	"vigie/node/config"
)

// ContextBeside returns the context file that set-up leaves beside a node's configuration.
func ContextBeside(configFile string) string {
	return filepath.Join(filepath.Dir(configFile), "context.json")
}

// ContextPath returns the path of the context file, which need not exist yet. A user who has none, and names neither a file nor a
// server, gets that of this machine's node if he may read it.
func (env *Env) ContextPath() string {
	path := env.NewContextPath()
	hasChosen := cmp.Or(env.ContextFile, env.Getenv("VIGIE_CONTEXT"), env.link.server, env.Getenv("VIGIE_SERVER")) != ""
	if _, err := os.Stat(path); err == nil || hasChosen {
		return path
	}
	// The current folder is not searched: a file that somebody else left there must not receive a password.
	local := ContextBeside(cmp.Or(env.ConfigFile, env.Getenv("VIGIE_CONFIG"), config.SystemFile))
	if link, _ := ReadContext(local); link.Server != "" {
		return local
	}
	return path
}

// followLocalNode returns the server of a context file. If that is this machine's node, at an address that the machine has lost, it
// returns where the node answers now.
func (env *Env) followLocalNode(path string, link Link) string {
	stored := strings.TrimPrefix(link.Server, "https://")
	if !transport.IsAddressMissing(stored) {
		return link.Server
	}
	c, err := config.Load(config.Find(env.ConfigFile, env.Getenv))
	if err != nil {
		return link.Server
	}
	if _, err := os.Stat(c.Node.DataDir); errors.Is(err, fs.ErrNotExist) {
		return link.Server // This is a copy of another machine's configuration.
	}
	path, _ = filepath.Abs(path)
	isOfSetUp := link.ClusterID != "" && path == ContextBeside(c.Path())
	if !isOfSetUp && stored != c.Listen.API {
		return link.Server
	}
	host, _, _ := net.SplitHostPort(c.Listen.API)
	switch {
	case transport.IsAddressMissing(c.Listen.API), host == "", net.ParseIP(host).IsUnspecified():
		return "https://" + transport.Loopback(c.Listen.API)
	case transport.IsAddressMissing(c.Advertise.API):
		return link.Server // The node is behind a router.
	}
	return "https://" + c.Advertise.API
}

// SaveSession stores a link with a new session in the context file.
func (env *Env) SaveSession(link Link) error {
	path := env.ContextPath()
	kept, err := ReadContext(path)
	if err != nil {
		return err
	}
	link.Key = kept.Key // Keep the API key: it was shown once and can't be recovered.
	if link.Server == env.followLocalNode(path, kept) {
		link.Server = kept.Server // The loopback port is open only while the address is missing.
	} else if link.Server != kept.Server && transport.IsAddressMissing(strings.TrimPrefix(link.Server, "https://")) {
		link.ClusterID = "" // The file now leads to another machine than the one that was set up.
	}
	if err = WriteContext(path, link); err == nil && link.Others == "" {
		env.learnOthers(context.Background(), link)
	}
	return err
}

// explainNoNode says how to name a node.
func (env *Env) explainNoNode() error {
	err := errors.New("no node to ask")
	c, unread := config.Load(config.Find(env.ConfigFile, env.Getenv))
	if unread == nil {
		return hint.Wrap(err, "Sign in to this machine's node: vigie login LOGIN --server %s --ca FILE, with the cluster's ca.pem.",
			c.Advertise.API)
	}
	if _, closed := os.Stat(config.SystemFile); errors.Is(closed, fs.ErrPermission) {
		return hint.Wrap(err, "Give --server https://HOST:PORT and --ca FILE. On the first node or a post, root needs neither.")
	}
	return hint.Wrap(err, "Give --server https://HOST:PORT and --ca FILE, or run 'vigie demo' or 'vigie init' first.")
}
