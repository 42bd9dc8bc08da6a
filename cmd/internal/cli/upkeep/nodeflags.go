package upkeep

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"net"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"vigie/cluster/member/pki"
	"vigie/cmd/internal/cli"
	"vigie/internal/durable"
	"vigie/internal/hint"
	"vigie/models"
	"vigie/node/config"
	"vigie/node/search"
)

// nodeFlags holds the flags of init, join and restore from which a configuration is written.
type nodeFlags struct {
	values map[string]*string
	set    []string
	// host stands for the three addresses of a node. An edge post, which isPost marks, opens only that of the API.
	host   string
	isPost bool
	// defaults holds values from an invitation or a token. They apply to a new configuration where no flag is given.
	defaults map[string]string
}

// nodeFlagKeys maps flags to configuration keys.
var nodeFlagKeys = []struct{ flag, key, help string }{
	{"name", "node.name", "what operators call the node, such as dakar-1"},
	{"data-dir", "node.data_dir", "folder for the node's data"},
	{"country", "origin.country", "country that owns the entries: its name or code"},
	{"authority", "origin.authority", "office that owns the entries"},
	{"api", "listen.api", "ADDRESS:PORT of the HTTPS interface"},
	{"cluster", "listen.cluster", "ADDRESS:PORT for the other nodes"},
	{"profile", "link.profile", "lan, regional or satellite"},
}

func addNodeFlags(env *cli.Env, cmd *cobra.Command) *nodeFlags {
	n := &nodeFlags{values: map[string]*string{}}
	for _, f := range nodeFlagKeys {
		n.values[f.flag] = cmd.Flags().String(f.flag, "", f.help)
	}
	cmd.Flags().StringVar(&n.host, "host", "",
		"this machine's IP address or host name: serves tablets on port 8443, nodes on 8444, posts and partners on 8445")
	cmd.Flags().StringArrayVar(&n.set, "set", nil, "KEY=VALUE, any other key of the configuration, such as faces.engine=off; may be repeated")
	cli.ReadFlags(cmd, cli.AsUsageReader(cli.ReadOrigin), "country")
	cli.ChoiceFlag(cmd, "profile", cli.Choose("lan", "regional", "satellite"))
	_ = cmd.MarkFlagDirname("data-dir")
	env.AddConfigFlag(cmd)
	return n
}

// given returns the values of the flags, by configuration key.
func (n *nodeFlags) given() (map[string]string, error) {
	given := map[string]string{}
	for _, f := range nodeFlagKeys {
		if v := *n.values[f.flag]; v != "" {
			given[f.key] = v
		}
	}
	for _, kv := range n.set {
		k, v, ok := strings.Cut(kv, "=")
		if !ok {
			return nil, cli.Usagef("--set: use KEY=VALUE")
		}
		given[k] = v
	}
	return given, n.addHost(given)
}

// addHost adds the addresses that --host stands for, unless other flags give them.
func (n *nodeFlags) addHost(given map[string]string) error {
	if n.host == "" {
		return nil
	}
	isName := net.ParseIP(n.host) == nil
	if isName && (strings.ContainsAny(n.host, ":/ ") || n.host == "HOST") {
		return cli.Usagef("--host: give this machine's IP address or host name, without a port; --api and --cluster choose other ports")
	}
	if !isName {
		// A mistyped address must not use up a token or an invitation.
		l, err := net.Listen("tcp", net.JoinHostPort(n.host, "0"))
		if err != nil {
			return cli.Usagef("--host: %s is not an address of this machine: see 'ip address'", n.host)
		}
		l.Close()
	}
	for service, port := range map[string]string{"api": "8443", "cluster": pki.ClusterPort, "partners": pki.PartnersPort} {
		listen, advertise := "listen."+service, "advertise."+service
		isUnused := n.isPost && service == "partners"
		if _, isGiven := given[listen]; isGiven || isUnused {
			continue
		}
		switch {
		case n.isPost && service == "cluster" && !net.ParseIP(n.host).IsLoopback():
			// The default is a loopback address.
		case !isName:
			given[listen] = net.JoinHostPort(n.host, port)
		default:
			given[listen] = net.JoinHostPort("0.0.0.0", port)
			if service != "partners" {
				given[advertise] = cmp.Or(given[advertise], net.JoinHostPort(n.host, port))
			}
		}
	}
	return nil
}

// loadOrCreateConfig loads the configuration, or writes it from the flags if there is none; created says which.
func loadOrCreateConfig(env *cli.Env, n *nodeFlags) (c *config.Config, created bool, err error) {
	path := config.Find(env.ConfigFile, env.Getenv)
	given, err := n.given()
	if err != nil {
		return nil, false, err
	}
	if _, err := os.Stat(path); err == nil {
		// A file can't say that the weak encoder alone is meant, so that one flag goes with it.
		choosesWeak := maps.Equal(given, map[string]string{secondRecipeKey: ""})
		if len(given) > 0 && !choosesWeak {
			return nil, false, cli.Usagef("%s exists and its values count: leave the flags out, or name another file with --config", path)
		}
		c, err := loadConfigAsOwner(env)
		if err != nil {
			return nil, false, err
		}
		if choosesWeak && c.Faces.Second.On() {
			return nil, false, cli.Usagef("%s names a second encoder, and its values count: leave --set out, or change the file", path)
		}
		if err := checkPlaces(env, c); err != nil {
			return nil, false, err
		}
		return c, false, checkSafeStart(c, given, false)
	} else if !errors.Is(err, fs.ErrNotExist) {
		return nil, false, err
	}
	for k, v := range n.defaults {
		if given[k] == "" && v != "" {
			given[k] = v
		}
	}
	if given["origin.country"] == "" || given["origin.authority"] == "" {
		return nil, false, hint.Wrap(cli.Usagef("%s does not exist yet: say who owns the entries with --country and --authority", path),
			"For example: --name dakar-1 --country SEN --authority 'Direction nationale'")
	}
	c, err = writeConfig(env, path, given)
	return c, err == nil, err
}

// writeConfig writes the example configuration with the given values to path.
func writeConfig(env *cli.Env, path string, given map[string]string) (*config.Config, error) {
	chooseSecondEncoder(env, path, given)
	b, err := config.Example(given)
	if err != nil {
		return nil, cli.AsUsage(err)
	}
	c, err := config.Parse(path, b)
	if err != nil {
		return nil, hint.Wrap(cli.AsUsage(err), "%s was not written; the lines are those that it would have.", path)
	}
	if err := checkOwner(c.Node.DataDir); err != nil {
		return nil, err
	}
	if err := checkPlaces(env, c); err != nil {
		return nil, err
	}
	if err := checkSafeStart(c, given, true); err != nil {
		return nil, err
	}
	if err := os.MkdirAll(filepath.Dir(path), 0o750); err != nil {
		return nil, err
	}
	if err := durable.WriteFile(path, b, 0o640); err != nil {
		return nil, refuseSetUp(fmt.Errorf("write the configuration: %w", err), "With the package, use --config "+config.SystemFile+".")
	}
	return c, nil
}

// chooseSecondEncoder adds the recommended second encoder to the values of a new configuration at path, if it is installed
// and the values do not decide otherwise. The choice is written down, so a node never changes by what is installed later.
func chooseSecondEncoder(env *cli.Env, path string, given map[string]string) {
	const recipeKey, dirKey = secondRecipeKey, "faces.second.dir"
	recipe, decided := given[recipeKey]
	if given["faces.engine"] == "off" || decided && (recipe != models.RecommendedRecipe || given[dirKey] != "") {
		return
	}
	place := cmp.Or(given[dirKey], given["faces.models_dir"])
	if place != "" && !filepath.IsAbs(place) {
		place = filepath.Join(filepath.Dir(path), place)
	}
	dir, err := search.FindRecommended(place)
	if err == nil {
		given[recipeKey], given[dirKey] = models.RecommendedRecipe, dir
	} else if search.IsDamaged(err) {
		env.Note("warning: the second face encoder %s is not used: %v", models.RecommendedRecipe, err)
	}
}

// writeEncoders says which face encoders a new node runs, if any.
func writeEncoders(w io.Writer, faces config.Faces) {
	switch {
	case faces.Second.On():
		cli.Row(w, "face encoders", "dlib and "+faces.Second.Recipe)
	case faces.Engine != "off":
		cli.Row(w, "face encoders", "dlib alone", "a second one misses fewer persons: see 'vigie doctor'")
	}
}
