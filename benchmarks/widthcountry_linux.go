package benchmarks

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"vigie/cluster/clustertest"
	"vigie/matcher/eval"
)

const (
	// PostName is the name of the edge post.
	PostName = "kidira"
	// Patience bounds each wait. The last release takes minutes for some work on a long list.
	Patience = 15 * time.Minute
)

// Country is Senegal's home with its edge post, and the Gambia as a partner that gets the whole list by courier.
// Its methods must not run side by side.
type Country struct {
	// Post is nil until JoinPost has returned.
	Home, Post, Courier *clustertest.Cluster
	// Dir holds the nodes' folders and the commands' files.
	Dir string
	// Calm is how long the nodes must have been quiet before a step counts as ended.
	Calm time.Duration

	binary string
	nodes  []*clustertest.Cluster
	// addHome is the command with which a partner adds this country.
	addHome []string
	// listed are the persons of the list's latest edition. newcomers are not listed yet.
	listed, newcomers []person
	// spent is the cost of the step that is being measured.
	spent Cost
	// quietAt and quietClocks say when the nodes were last found quiet.
	quietAt     time.Time
	quietClocks map[int]time.Duration
	// firstImport and firstList are the costs of filling the home and the post.
	firstImport, firstList Cost
}

// StartCountry runs a home and its courier partner, and imports a list of at least 100 entries. Call Close, also after an error.
func StartCountry(ctx context.Context, binary string, entries int) (c *Country, err error) {
	c = &Country{binary: binary, Calm: 400 * time.Millisecond}
	c.listed, c.newcomers = drawPersons(listSeed, entries), drawPersons(newcomerSeed, 500)
	if c.Dir, err = os.MkdirTemp("", "vigie-width-"); err != nil {
		return c, fmt.Errorf("make a folder: %w", err)
	}
	if c.Home, err = c.StartNode(ctx, "home", clustertest.Options{Partners: true}); err != nil {
		return c, err
	}
	if c.Courier, err = c.StartNode(ctx, "courier", clustertest.Options{Country: "GMB"}); err != nil {
		return c, err
	}
	if c.addHome, err = c.makeCard(ctx, c.Home); err != nil {
		return c, err
	}
	if err := c.Pair(ctx, c.Courier, "--courier"); err != nil {
		return c, err
	}
	// The first backup follows the first entry, and would fall into some step. The last release has no such command, and makes none.
	if _, err := c.addEntry(ctx); err != nil {
		return c, err
	}
	_, _ = c.Run(ctx, c.Home.Admin.ContextFile, "", "backup", "now")
	c.firstImport, err = c.Measure(ctx, func() error { return c.importPersons(ctx, c.listed, "--source", "gazette") })
	return c, err
}

// Close stops the nodes and removes all files.
func (c *Country) Close() error {
	var errs []error
	for _, node := range c.nodes {
		if node.Running(0) {
			node.Kill9(0) // A node that stops in order would first write a snapshot.
		}
		errs = append(errs, node.Close())
	}
	return errors.Join(append(errs, os.RemoveAll(c.Dir))...)
}

// StartNode runs a cluster of one node without a face engine, whose costs count from now on.
func (c *Country) StartNode(ctx context.Context, name string, opt clustertest.Options) (*clustertest.Cluster, error) {
	opt.Binary, opt.Dir, opt.Nodes, opt.ReadyTimeout = c.binary, filepath.Join(c.Dir, name), 1, Patience
	opt.Set = map[string]string{"faces.second.recipe": ""}
	node, err := clustertest.Start(ctx, opt)
	if err != nil {
		return nil, fmt.Errorf("start the %s: %w", name, err)
	}
	c.nodes = append(c.nodes, node)
	return node, nil
}

// Pair makes the home and another country partners. The flags go to 'partner add' on both sides.
func (c *Country) Pair(ctx context.Context, partner *clustertest.Cluster, flags ...string) error {
	addPartner, err := c.makeCard(ctx, partner)
	if err != nil {
		return err
	}
	return errors.Join(
		c.Home.Run(ctx, nil, slices.Concat(addPartner, flags)...), partner.Run(ctx, nil, slices.Concat(c.addHome, flags)...))
}

// makeCard sets a country up, and returns the command with which another country adds it. Card and key lie in the node's folder.
func (c *Country) makeCard(ctx context.Context, node *clustertest.Cluster) ([]string, error) {
	card, route := filepath.Join(node.Dir(0), "card"), "--courier"
	if address := node.PartnerAddr(0); address != "" {
		route = "--address=" + address
	}
	var made struct{ Fingerprint string }
	err := node.Run(ctx, &made, "partner", "init", card, "--name", "Police", "--key", card+".key", route)
	return []string{"partner", "add", card, "--fingerprint", made.Fingerprint, "--share", "identity,documents,templates,reports"}, err
}

// JoinPost starts the edge post, unless it runs, and waits until it has the list.
func (c *Country) JoinPost(ctx context.Context) (err error) {
	if c.Post != nil {
		return nil
	}
	c.firstList, err = c.Measure(ctx, func() error {
		var invited struct{ Invitation string }
		post := object{"name": PostName, "addresses": []string{c.Home.PartnerAddr(0)}}
		if err := c.call(ctx, "POST", "edge-posts", post, &invited); err != nil {
			return err
		}
		if c.Post, err = c.StartNode(ctx, "post", clustertest.Options{Feed: invited.Invitation}); err != nil {
			return err
		}
		return c.awaitPost(ctx, time.Second, func(entries int) bool { return entries >= len(c.listed) })
	})
	return err
}

// awaitPost waits until the post's number of entries is as wanted. Each look costs the post a little, so the pause is as long as may be.
func (c *Country) awaitPost(ctx context.Context, pause time.Duration, isWanted func(entries int) bool) error {
	ctx, cancel := context.WithTimeout(ctx, Patience)
	defer cancel()
	return eval.Poll(ctx, pause, func() (bool, error) {
		post, err := c.Post.Status(ctx, 0)
		return err == nil && isWanted(post.Stamp.Entries), nil // A busy post may not answer.
	})
}

// object is a JSON object.
type object = map[string]any

// call sends a request below /v1 to the home.
func (c *Country) call(ctx context.Context, method, path string, in, out any) error {
	return Call(ctx, c.Home, 0, method, "/v1/"+path, in, out)
}

// expect runs a command at a node, and fails unless the output holds a text.
func (c *Country) expect(ctx context.Context, at *clustertest.Cluster, want string, args ...string) error {
	out, err := c.Run(ctx, at.Admin.ContextFile, "", append(args, "--timeout", Patience.String())...)
	if err == nil && !strings.Contains(out, want) {
		return fmt.Errorf("vigie %s does not say %q: %s", strings.Join(args[:2], " "), want, out)
	}
	return err
}

// importPersons writes a list and imports it.
func (c *Country) importPersons(ctx context.Context, persons []person, flags ...string) error {
	file := persons[0].reference + ".csv"
	if err := writeList(filepath.Join(c.Dir, file), persons); err != nil {
		return err
	}
	return c.expect(ctx, c.Home, "", append([]string{
		"import", "file", file, "--set", "category=smuggler", "--set", "action=arrest", "--set", "legal_basis=warrant",
		"--set", "offence=smuggling", "--set", "releasable_to=GMB", "--set", fmt.Sprintf("expires_at=%d-12-31", time.Now().Year()+2),
	}, flags...)...)
}

// takeNewcomers returns persons whom nobody has listed.
func (c *Country) takeNewcomers(count int) (taken []person) {
	taken, c.newcomers = c.newcomers[:count], c.newcomers[count:]
	return taken
}

// addEntry lists a newcomer, and returns the id.
func (c *Country) addEntry(ctx context.Context) (string, error) {
	var entry struct{ ID string }
	err := c.call(ctx, "POST", "entries", MakeEntry(c.takeNewcomers(1)[0].name, nil, ""), &entry)
	return entry.ID, err
}

func (c *Country) withdrawEntry(ctx context.Context, id string) error {
	return c.call(ctx, "POST", "entries/"+id+"/withdraw", object{"kind": "lifted", "reason": "by order of the court"}, nil)
}
