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

// place is where a country's nodes live.
type place struct {
	// on runs a function there.
	on func(func())
	// host is the address that partners reach the country at.
	host string
}

// namespaces has a network namespace for each country, with cables between them. It needs Linux, root, and ip and tc.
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

// run runs a command of iproute2.
var run = eval.RunTool

func address(n int) string { return "10.77.0." + strconv.Itoa(n) }

func (g *namespaces) name(n int) string { return g.prefix + strconv.Itoa(n) }

// place makes the n-th country's, from 1.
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

// enter moves the calling thread into a network namespace.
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

// link lays a cable between the places a and b.
func (g *namespaces) link(a, b int) (*cable, error) {
	g.cables++
	c := &cable{name: "cable" + strconv.Itoa(g.cables), ends: [2]string{g.name(a), g.name(b)}, to: [2]string{address(b), address(a)}}
	if err := run("ip", "-n", c.ends[0], "link", "add", c.name, "type", "veth", "peer", "name", c.name, "netns", c.ends[1]); err != nil {
		return nil, err
	}
	for i, own := range []int{a, b} {
		err := errors.Join(run("ip", "-n", c.ends[i], "link", "set", c.name, "up"),
			run("ip", "-n", c.ends[i], "route", "add", c.to[i]+"/32", "dev", c.name, "src", address(own)))
		if err != nil {
			return nil, err
		}
	}
	return c, nil
}

// slow limits both directions to so many kbit/s each; at first there is no limit.
func (c *cable) slow(kbit int) error {
	var errs []error
	for _, end := range c.ends {
		errs = append(errs, run("tc", "-n", end, "qdisc", "replace", "dev", c.name, "root",
			"tbf", "rate", strconv.Itoa(kbit)+"kbit", "burst", "4kb", "latency", "500ms"))
	}
	return errors.Join(errs...)
}

// cut sends everything to a card that isn't there: packets are lost without a word, as on
// a link that is cut far away.
func (c *cable) cut(down bool) error {
	var errs []error
	for i, end := range c.ends {
		if down {
			errs = append(errs, run("ip", "-n", end, "neigh", "replace", c.to[i],
				"lladdr", "02:00:00:00:00:01", "nud", "permanent", "dev", c.name))
		} else {
			errs = append(errs, run("ip", "-n", end, "neigh", "delete", c.to[i], "dev", c.name))
		}
	}
	return errors.Join(errs...)
}

// bytes counts what has passed, both directions together and with all headers.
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
