package regionalbench

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"runtime"
	"strconv"

	"golang.org/x/sys/unix"

	"vigie/matcher/eval"
)

// namespaces is the ground of network namespaces with cables between them.
type namespaces struct {
	prefix string
	made   []*namespace
	cables int
}

// namespace is one, with a thread that stays in it.
type namespace struct {
	name string
	work chan func()
}

// newGround makes namespaces if the rights allow, else errRights.
func newGround() (ground, error) {
	g := &namespaces{prefix: "vigie" + strconv.Itoa(os.Getpid()) + "-"}
	// A trial: containers may refuse any step of it.
	if _, err := g.place(250); err != nil {
		return nil, errors.Join(errRights, err, g.close())
	}
	if err := run("tc", "-n", g.made[0].name, "qdisc", "add", "dev", "lo", "root", "tbf", "rate", "1mbit", "burst", "4kb", "latency", "1s"); err != nil {
		return nil, errors.Join(errRights, err, g.close())
	}
	return g, nil
}

func (g *namespaces) String() string {
	return "network namespaces joined by virtual cables, whose packets are counted with all their headers"
}

// run runs a command of iproute2.
var run = eval.RunTool

func address(n int) string { return "10.77.0." + strconv.Itoa(n) }

func (g *namespaces) name(n int) string { return g.prefix + strconv.Itoa(n) }

func (g *namespaces) place(n int) (place, error) {
	x := &namespace{name: g.name(n), work: make(chan func())}
	if err := run("ip", "netns", "add", x.name); err != nil {
		return place{}, err
	}
	g.made = append(g.made, x)
	entered := make(chan error, 1)
	go func() {
		runtime.LockOSThread() // for good: the thread ends with this function
		err := enter(x.name)
		entered <- err
		for f := range x.work {
			f()
		}
	}()
	if err := <-entered; err != nil {
		return place{}, err
	}
	on := func(f func()) {
		done := make(chan struct{})
		x.work <- func() { defer close(done); f() }
		<-done
	}
	return place{on: on, host: address(n)}, errors.Join(
		run("ip", "-n", x.name, "link", "set", "lo", "up"), run("ip", "-n", x.name, "address", "add", address(n)+"/32", "dev", "lo"))
}

func enter(name string) error {
	f, err := os.Open("/run/netns/" + name)
	if err != nil {
		return fmt.Errorf("enter a network namespace: %w", err)
	}
	defer f.Close()
	if err := unix.Setns(int(f.Fd()), unix.CLONE_NEWNET); err != nil {
		return fmt.Errorf("enter a network namespace: %w", err)
	}
	return nil
}

// cable is a pair of virtual network cards; ends says where each is.
type cable struct {
	name string
	ends [2]string
	// to are the addresses at the other end of each.
	to [2]string
}

func (g *namespaces) link(a, b int, addresses []string) (link, []string, error) {
	g.cables++
	c := &cable{name: "cable" + strconv.Itoa(g.cables), ends: [2]string{g.name(a), g.name(b)}, to: [2]string{address(b), address(a)}}
	if err := run("ip", "-n", c.ends[0], "link", "add", c.name, "type", "veth", "peer", "name", c.name, "netns", c.ends[1]); err != nil {
		return nil, nil, err
	}
	for i, own := range []int{a, b} {
		err := errors.Join(run("ip", "-n", c.ends[i], "link", "set", c.name, "up"),
			run("ip", "-n", c.ends[i], "route", "add", c.to[i]+"/32", "dev", c.name, "src", address(own)))
		if err != nil {
			return nil, nil, err
		}
	}
	return c, addresses, nil
}

func (c *cable) slow(kbit int) error {
	var errs []error
	for _, end := range c.ends {
		errs = append(errs, run("tc", "-n", end, "qdisc", "replace", "dev", c.name, "root", "tbf", "rate", strconv.Itoa(kbit)+"kbit", "burst", "4kb", "latency", "500ms"))
	}
	return errors.Join(errs...)
}

// cut sends everything to a card that isn't there: packets are lost without a word, as on
// a link that is cut far away.
func (c *cable) cut(down bool) error {
	var errs []error
	for i, end := range c.ends {
		if down {
			errs = append(errs, run("ip", "-n", end, "neigh", "replace", c.to[i], "lladdr", "02:00:00:00:00:01", "nud", "permanent", "dev", c.name))
		} else {
			errs = append(errs, run("ip", "-n", end, "neigh", "delete", c.to[i], "dev", c.name))
		}
	}
	return errors.Join(errs...)
}

func (c *cable) bytes() (int64, error) {
	out, err := exec.Command("ip", "-n", c.ends[0], "-j", "-s", "link", "show", "dev", c.name).Output()
	if err != nil {
		return 0, fmt.Errorf("count the packets: %w", err)
	}
	type bytes struct{ Bytes int64 }
	var cards []struct {
		Stats struct{ Rx, Tx bytes } `json:"stats64"`
	}
	if err := json.Unmarshal(out, &cards); err != nil || len(cards) != 1 {
		return 0, fmt.Errorf("count the packets: %w", errors.Join(err, errors.New(string(out))))
	}
	return cards[0].Stats.Rx.Bytes + cards[0].Stats.Tx.Bytes, nil
}

func (g *namespaces) close() error {
	var errs []error
	for _, x := range g.made {
		close(x.work)
		errs = append(errs, run("ip", "netns", "delete", x.name))
	}
	return errors.Join(errs...)
}
