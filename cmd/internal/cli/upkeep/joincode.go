package upkeep

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"strings"

	"vigie/cluster/member/pki"
	"vigie/cmd/internal/cli"
	"vigie/internal/hint"
	"vigie/node/config"
)

// codeKind says how the long form of a code is fetched, for a node or for an edge post.
type codeKind struct {
	flag, noun, usualPort, maker string
	fetch                        func(context.Context, pki.Code, string) (string, error)
}

// exchangeCode returns the token or the invitation that a code stands for. That does not use it up. A machine that joins with a code
// also finds its own address.
func exchangeCode(ctx context.Context, env *cli.Env, flags *nodeFlags, kind codeKind, word string) (string, error) {
	code, address, err := pki.ParseCode(word, kind.usualPort)
	if err != nil {
		return "", hint.Wrap(cli.Usagef("%s: not %s, nor its code: %v", kind.flag, kind.noun, err),
			"Type the whole word that '%s' printed.", kind.maker)
	}
	longForm, err := kind.fetch(ctx, code, address)
	if errors.Is(err, pki.ErrUnknownCode) {
		return "", hint.Wrap(fmt.Errorf("%s: %w", address, err),
			"Read the code again, and check that it goes with %s. It works once and for a limited time; '%s' makes a new one.",
			kind.flag, kind.maker)
	} else if err != nil {
		return "", hint.Wrap(fmt.Errorf("ask %s for the code: %w", address, err),
			"Check the address after @, and that its port is open from here. Any voter's address will do. The code still works.")
	}
	return longForm, flags.findHost(env, address)
}

// findHost takes this machine's only address for --host, unless its address is given or the cluster runs on this machine.
func (n *nodeFlags) findHost(env *cli.Env, cluster string) error {
	given, err := n.given()
	clusterHost, _, _ := net.SplitHostPort(cluster)
	_, noConfig := os.Stat(config.Find(env.ConfigFile, env.Getenv))
	if err != nil || given["listen.api"] != "" || noConfig == nil || net.ParseIP(clusterHost).IsLoopback() {
		return err
	}
	own, err := net.InterfaceAddrs()
	if err == nil {
		n.host, err = chooseHost(own)
	}
	return err
}

func chooseHost(own []net.Addr) (string, error) {
	var hosts []string
	for _, address := range own {
		if network, ok := address.(*net.IPNet); ok && network.IP.To4() != nil && network.IP.IsGlobalUnicast() {
			hosts = append(hosts, network.IP.String())
		}
	}
	if len(hosts) != 1 {
		return "", hint.Wrap(cli.Usagef("--host is missing, and this machine has %d IPv4 addresses: %s",
			len(hosts), cmp.Or(strings.Join(hosts, ", "), "see 'ip address'")),
			"Add --host with the address at which tablets reach this machine. The code still works.")
	}
	return hosts[0], nil
}

// findMachineName returns the first part of this machine's host name, or "".
func findMachineName() string {
	name, _ := os.Hostname()
	name, _, _ = strings.Cut(name, ".")
	return name
}
