package regionalbench

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"net/http"
	"os"
	"regexp"
	"time"

	"golang.org/x/mod/sumdb/note"

	"vigie/benchmarks"
	"vigie/cluster/clustertest"
	"vigie/watchlist"
)

// settle is how long anything may take that is no measurement.
const settle = 2 * time.Minute

// country is a cluster with its place on the map.
type country struct {
	code  watchlist.Country
	place place
	c     *clustertest.Cluster
}

// found starts a country's nodes, and has its offline key certify them.
func found(ctx context.Context, binary string, code watchlist.Country, nodes int, p place) (*country, error) {
	c, err := benchmarks.StartCluster(ctx, clustertest.Options{
		Binary: binary, Nodes: nodes, Country: string(code), On: p.on,
		// A node that listens beyond loopback keeps its keys bare only if it is told to.
		Set: map[string]string{"listen.partners": p.host + ":0", "node.master_key": "none"},
	})
	if err != nil {
		return nil, fmt.Errorf("%s: %w", code, err)
	}
	x := &country{code: code, place: p, c: c}
	if err := x.setUp(ctx); err != nil {
		return nil, errors.Join(fmt.Errorf("set up %s: %w", code, err), x.close())
	}
	return x, nil
}

func (x *country) close() error { return benchmarks.RemoveCluster(x.c) }

// setUp draws the keys and has them certified.
func (x *country) setUp(ctx context.Context) error {
	offline, offlineKey, err := note.GenerateKey(rand.Reader, string(x.code)+"/country/1")
	if err != nil {
		return err
	}
	settings := map[string]any{"name": "Police of " + string(x.code), "country_keys": []string{offlineKey}, "threshold": 1}
	if err := x.ask(ctx, 0, http.MethodPut, "/v1/country", settings, nil); err != nil {
		return err
	}
	var st struct{ Request string }
	if err := x.ask(ctx, 0, http.MethodGet, "/v1/country", nil, &st); err != nil {
		return err
	}
	signer, err := note.NewSigner(offline)
	if err != nil {
		return fmt.Errorf("read the offline key: %w", err)
	}
	cert, err := note.Sign(&note.Note{Text: st.Request}, signer)
	if err != nil {
		return fmt.Errorf("sign the certificate: %w", err)
	}
	return x.ask(ctx, 0, http.MethodPut, "/v1/country/certificate", map[string]any{"certificate": string(cert)}, nil)
}

// card gives the country's card with these addresses, and its fingerprint.
func (x *country) card(ctx context.Context, addresses []string) (map[string]any, error) {
	if err := x.ask(ctx, 0, http.MethodPut, "/v1/country", map[string]any{"name": "Police of " + string(x.code), "addresses": append([]string{}, addresses...)}, nil); err != nil {
		return nil, err
	}
	var st struct{ Card, Fingerprint string }
	err := x.ask(ctx, 0, http.MethodGet, "/v1/country", nil, &st)
	return map[string]any{"card": st.Card, "fingerprint": st.Fingerprint, "follow": len(addresses) > 0}, err
}

// follow pairs two countries; x fetches what from publishes at these addresses.
func (x *country) follow(ctx context.Context, from *country, addresses []string) error {
	ours, err := x.card(ctx, nil)
	if err != nil {
		return err
	}
	if err := from.ask(ctx, 0, http.MethodPost, "/v1/partners", ours, nil); err != nil {
		return err
	}
	theirs, err := from.card(ctx, addresses)
	if err != nil {
		return err
	}
	return x.ask(ctx, 0, http.MethodPost, "/v1/partners", theirs, nil)
}

var servedAt = regexp.MustCompile(`partners are served.*?address=(\S+:\d+)`)

// serves lists where the country's nodes answer partners.
func (x *country) serves() ([]string, error) {
	var out []string
	for i := range x.c.Len() {
		log, err := os.ReadFile(x.c.LogFile(i))
		if err != nil {
			return nil, fmt.Errorf("read a node's log: %w", err)
		}
		m := servedAt.FindSubmatch(log)
		if m == nil {
			return nil, fmt.Errorf("%s serves no partners", x.c.Name(i))
		}
		out = append(out, string(m[1]))
	}
	return out, nil
}

// ask sends a request that has to succeed, again while there is no leader.
func (x *country) ask(ctx context.Context, node int, method, path string, in, out any) error {
	return benchmarks.CallPatiently(ctx, x.c, node, method, path, in, out)
}
