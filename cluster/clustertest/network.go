package clustertest

import (
	"crypto/rand"
	"errors"
	"fmt"
	"net/netip"
	"os/exec"
	"strings"
)

// The ports of nodes in a Network, each of which has addresses of its own.
const (
	apiPort     = 8443
	clusterPort = 8444
)

// Network is a set of hosts in network namespaces. Each has a link on which clients
// reach it, always, and one to the other hosts, which can be cut and slowed. It must
// be closed. Changes of different hosts may run side by side.
type Network struct {
	tag   string
	hosts int
	// api is the subnet of the clients' links, with this machine as its first host;
	// nodes has the links between hosts, which nothing else can reach.
	api, nodes netip.Prefix
}

// NewNetwork makes hosts, 1 to 9. The error wraps ErrNoNamespaces when that can't be
// done here.
func NewNetwork(hosts int) (n *Network, err error) {
	var b [3]byte
	_, _ = rand.Read(b[:]) // never fails
	n = &Network{
		tag: fmt.Sprintf("vt%02x%02x%02x", b[0], b[1], b[2]), hosts: hosts,
		api:   netip.PrefixFrom(netip.AddrFrom4([4]byte{10, 128 + b[0]%100, b[1], 0}), 24),
		nodes: netip.MustParsePrefix("10.240.0.0/24"),
	}
	defer func() {
		if err != nil {
			err = errors.Join(fmt.Errorf("%w: %w", ErrNoNamespaces, err), n.Close())
			n = nil
		}
	}()
	clients, between := n.tag+"a", n.tag+"n"
	steps := []string{
		"link add " + clients + " type bridge", "link add " + between + " type bridge",
		"addr add " + address(n.api, 1).String() + "/24 dev " + clients, "link set " + clients + " up", "link set " + between + " up",
	}
	for i := range hosts {
		ns := n.space(i)
		steps = append(steps, "netns add "+ns, "-n "+ns+" link set lo up")
		for _, l := range []struct {
			bridge, inside string
			addr           netip.Addr
		}{{clients, "api0", address(n.api, i+2)}, {between, "node0", address(n.nodes, i+2)}} {
			outside := fmt.Sprintf("%s%d", l.bridge, i)
			steps = append(steps,
				"link add "+outside+" type veth peer name "+l.inside+" netns "+ns,
				"link set "+outside+" master "+l.bridge+" up",
				"-n "+ns+" addr add "+l.addr.String()+"/24 dev "+l.inside,
				"-n "+ns+" link set "+l.inside+" up")
		}
	}
	for _, s := range steps {
		if err := ip(s); err != nil {
			return n, err
		}
	}
	return n, nil
}

func address(p netip.Prefix, host int) netip.Addr {
	b := p.Addr().As4()
	b[3] = byte(host)
	return netip.AddrFrom4(b)
}

func (n *Network) space(host int) string { return fmt.Sprintf("%s-%d", n.tag, host) }

// addrs are the API's and the cluster port's address of a host.
func (n *Network) addrs(host int) (api, cluster string) {
	return fmt.Sprintf("%s:%d", address(n.api, host+2), apiPort), fmt.Sprintf("%s:%d", address(n.nodes, host+2), clusterPort)
}

// command runs a program on a host; the process that starts becomes the program.
func (n *Network) command(host int, binary string, args []string) (string, []string) {
	return "nsenter", append([]string{"--net=/run/netns/" + n.space(host), "--", binary}, args...)
}

// Cut takes a host off the other hosts, Mend puts it back. Clients reach it all the
// time.
func (n *Network) Cut(host int) error { return ip(fmt.Sprintf("link set %sn%d down", n.tag, host)) }

// Mend ends Cut.
func (n *Network) Mend(host int) error { return ip(fmt.Sprintf("link set %sn%d up", n.tag, host)) }

// Part lets two hosts no longer reach each other, while both reach the rest; Join
// ends it.
func (n *Network) Part(a, b int) error { return n.route("add", a, b) }

// Join ends Part.
func (n *Network) Join(a, b int) error { return n.route("del", a, b) }

func (n *Network) route(what string, a, b int) error {
	return errors.Join(
		ip(fmt.Sprintf("-n %s route %s blackhole %s/32", n.space(a), what, address(n.nodes, b+2))),
		ip(fmt.Sprintf("-n %s route %s blackhole %s/32", n.space(b), what, address(n.nodes, a+2))))
}

// Limit bounds what passes to and from a host's link to the others, in kbit/s each
// way; 0 ends that.
func (n *Network) Limit(host, kbit int) error {
	outside, inside := fmt.Sprintf("%sn%d", n.tag, host), n.space(host)
	if kbit == 0 {
		return errors.Join(run("tc", "qdisc del dev "+outside+" root"), run("tc", "-n "+inside+" qdisc del dev node0 root"))
	}
	shape := fmt.Sprintf(" root tbf rate %dkbit burst 16k latency 400ms", kbit)
	return errors.Join(run("tc", "qdisc replace dev "+outside+shape), run("tc", "-n "+inside+" qdisc replace dev node0"+shape))
}

// Close removes the hosts, whose processes must have ended.
func (n *Network) Close() error {
	var errs []error
	for i := range n.hosts {
		errs = append(errs, there(ip("netns del "+n.space(i))))
	}
	return errors.Join(append(errs, there(ip("link del "+n.tag+"a")), there(ip("link del "+n.tag+"n")))...)
}

// there drops the error of removing what was never made.
func there(err error) error {
	if err != nil && (strings.Contains(err.Error(), "Cannot find device") || strings.Contains(err.Error(), "No such file")) {
		return nil
	}
	return err
}

func ip(args string) error { return run("ip", args) }

func run(tool, args string) error {
	if out, err := exec.Command(tool, strings.Fields(args)...).CombinedOutput(); err != nil {
		return fmt.Errorf("%s %s: %w: %s", tool, args, err, strings.TrimSpace(string(out)))
	}
	return nil
}
