package desk

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"slices"
	"time"

	"vigie/benchmarks/internal/harness"

	"golang.org/x/sync/errgroup"

	"vigie/cluster/clustertest"
)

const (
	// importLines is the number of entries in one request.
	importLines = 250
	// desks is the number of searches in flight. An officer's answer is padded to a step of 25 ms,
	// so one desk would leave the node idle.
	desks = 24
)

type object = map[string]any

// node is a running cluster of one.
type node struct {
	cluster *clustertest.Cluster
	dir     string
	faces   encoders
	// index is that of the last write; searches wait for it.
	index uint64
}

// lead is what the benchmark reads of an answer. An earlier release gives no outcome.
type lead struct {
	Outcome    string `json:"outcome"`
	Candidates []struct {
		Entry string `json:"entry_id"`
	} `json:"candidates"`
}

// alerts reports whether the officer has to do anything.
func (l lead) alerts() bool { return len(l.Candidates) > 0 || l.Outcome != "" && l.Outcome != "none" }

// refers reports whether the traveller is referred for an entry.
func (l lead) refers(entry string) bool {
	for _, c := range l.Candidates {
		if c.Entry == entry {
			return l.Outcome == "" || l.Outcome == "refer"
		}
	}
	return false
}

func startNode(ctx context.Context, binary string, faces encoders) (*node, error) {
	dir, err := os.MkdirTemp("", "vigie-desk-")
	if err != nil {
		return nil, err
	}
	c, err := clustertest.Start(ctx, clustertest.Options{
		Binary: binary, Dir: dir + "/cluster", Nodes: 1, Faces: faces.isPair(), ModelsDir: faces.modelsDir,
	})
	if err != nil {
		return nil, errors.Join(fmt.Errorf("start %s: %w", binary, err), os.RemoveAll(dir))
	}
	return &node{cluster: c, dir: dir, faces: faces}, nil
}

func (n *node) close() error { return errors.Join(n.cluster.Close(), os.RemoveAll(n.dir)) }

// call sends one request and decodes the answer. Any status but 2xx is an error.
func (n *node) call(ctx context.Context, key, method, path string, in, out any) error {
	return harness.Request{Method: method, URL: n.cluster.URL(0) + path, APIKey: key}.Call(ctx, n.cluster.Client(), in, out)
}

// adoptCalibration puts a face calibration in force and waits until searches go by it.
func (n *node) adoptCalibration(ctx context.Context, file []byte) error {
	type versioned struct {
		Version string `json:"version"`
	}
	var want versioned
	var inForce struct {
		versioned
		Second versioned `json:"second"`
	}
	if err := json.Unmarshal(file, &want); err != nil {
		return err
	}
	admin := n.cluster.Admin.Key
	if err := n.call(ctx, admin, "GET", "/v1/calibration", nil, &inForce); err != nil {
		return err
	}
	previous, key := inForce.Version, "calibration"
	if n.faces.isPair() {
		previous, key = inForce.Second.Version, "calibration_second"
	}
	request := object{"file": file, "previous": previous, "reason": "fitted without the travellers"}
	if err := n.call(ctx, admin, "PUT", "/v1/calibration", request, &object{}); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	for {
		var answer struct {
			Models map[string]string `json:"models"`
		}
		probe := object{"names": []object{{"full": "Specimen"}}, "purpose": "test", "reason": "benchmark"}
		if err := n.call(ctx, admin, "POST", "/v1/match", probe, &answer); err != nil || answer.Models[key] == want.Version {
			return err
		}
		time.Sleep(50 * time.Millisecond)
	}
}

// makeKey makes an API key of a role.
func (n *node) makeKey(ctx context.Context, role string) (string, error) {
	var made struct {
		Secret string `json:"secret"`
	}
	request := object{"label": "desk", "role": role, "post": "rosso", "templates": role == "officer"}
	err := n.call(ctx, n.cluster.Admin.Key, "POST", "/v1/keys", request, &made)
	return made.Secret, err
}

// enrol imports the persons and sets their ids.
func (n *node) enrol(ctx context.Context, list []listedPerson) error {
	for part := range slices.Chunk(list, importLines) {
		lines := make([]object, len(part))
		for i, p := range part {
			lines[i] = object{"line": i + 1, "entry": n.entryOf(p)}
		}
		var report struct {
			Index   uint64 `json:"index"`
			Results []struct {
				Line     int
				ID, Code string
			} `json:"results"`
		}
		path := fmt.Sprintf("/v1/imports/desk-%d/entries", n.index)
		if err := n.call(ctx, n.cluster.Admin.Key, "POST", path, object{"lines": lines}, &report); err != nil {
			return err
		}
		n.index = report.Index
		for _, r := range report.Results {
			// Two of 40,000 random passport numbers may be equal; the second person is then not listed.
			if r.Code != "" && r.Code != "duplicate_person" {
				return fmt.Errorf("an entry was refused: %s", r.Code)
			}
			part[r.Line-1].id = r.ID
		}
	}
	return nil
}

func (n *node) entryOf(p listedPerson) object {
	now := time.Now().UTC()
	e := object{
		"category": "smuggler", "action": "locate", "specimen": true,
		"legal_basis": "specimen", "offence": "specimen", "case_reference": "DESK",
		"issued": now, "review_by": now.AddDate(1, 0, 0), "expires_at": now.AddDate(2, 0, 0),
		"names":         []object{{"kind": "primary", "full": p.name.Recorded()}},
		"nationalities": []any{p.nationality},
	}
	if !p.listedBirth.IsZero() {
		e["births"] = []object{{"date": p.listedBirth}}
	}
	if p.hasDocument {
		e["documents"] = p.documents()
	}
	if p.face != nil {
		e["faces"] = []object{{"template": n.faces.template(p.face.reference)}}
	}
	return e
}

func (p person) documents() []object {
	return []object{{"type": "passport", "number": p.passport, "issuer": p.nationality}}
}

// search sends one border check.
func (n *node) search(ctx context.Context, key string, p papers) (l lead, err error) {
	probe := object{
		"purpose": "border_check", "reason": "benchmark", "min_index": n.index,
		"names": []object{{"full": p.written}}, "birth": object{"date": p.birth}, "nationality": p.nationality, "documents": p.documents(),
	}
	if p.face != nil {
		probe["templates"] = []object{n.faces.template(p.face)}
	}
	err = n.call(ctx, key, "POST", "/v1/match", probe, &l)
	return l, err
}

// searchAll sends the travellers from several desks that share one key.
func (n *node) searchAll(ctx context.Context, key string, travellers []papers) ([]lead, error) {
	leads := make([]lead, len(travellers))
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(desks)
	for i, p := range travellers {
		group.Go(func() (err error) {
			leads[i], err = n.search(ctx, key, p)
			return err
		})
	}
	return leads, group.Wait()
}
