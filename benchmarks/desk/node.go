package desk

import (
	"context"
	"encoding/json"
	"fmt"
	"time"

	"vigie/benchmarks"
	"vigie/cluster/clustertest"
	"vigie/watchlist"
)

// importLines is the number of entries in one request.
const importLines = 250

type object = map[string]any

// node is a running cluster of one.
type node struct {
	cluster *clustertest.Cluster
	faces   encoders
	// index is that of the last write; searches wait for it.
	index uint64
}

// lead is what the benchmark reads of an answer.
type lead struct {
	Outcome    watchlist.LeadOutcome `json:"outcome"`
	Candidates []struct {
		Entry     string `json:"entry_id"`
		Unsettled bool   `json:"unsettled"`
	} `json:"candidates"`
	AskFor []struct {
		Code string `json:"code"`
	} `json:"ask_for"`
}

// alerts reports whether the officer has to do anything.
func (l lead) alerts() bool { return l.Outcome != "none" }

// isReferral reports whether the traveller goes to the second line.
func (l lead) isReferral() bool { return l.Outcome == watchlist.OutcomeRefer }

// isUnsettled reports whether the traveller goes to the second line only for want of an answer.
func (l lead) isUnsettled() bool {
	for _, c := range l.Candidates {
		if !c.Unsettled {
			return false
		}
	}
	return l.isReferral() && len(l.Candidates) > 0
}

// refers reports whether the traveller is referred for an entry.
func (l lead) refers(entry string) bool {
	for _, c := range l.Candidates {
		if c.Entry == entry {
			return l.isReferral()
		}
	}
	return false
}

// startNode starts a node; settings are configuration values by their dotted paths.
func startNode(ctx context.Context, binary string, faces encoders, settings map[string]string) (*node, error) {
	c, err := benchmarks.StartCluster(ctx, clustertest.Options{
		Binary: binary, Nodes: 1, Faces: faces.isPair(), ModelsDir: faces.modelsDir, Set: settings,
	})
	return &node{cluster: c, faces: faces}, err
}

func (n *node) close() error { return benchmarks.RemoveCluster(n.cluster) }

// call sends one request and decodes the answer. Any status but 2xx is an error.
func (n *node) call(ctx context.Context, key, method, path string, in, out any) error {
	return benchmarks.Request{Method: method, URL: n.cluster.URL(0) + path, APIKey: key}.Call(ctx, n.cluster.Client(), in, out)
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
	describe := func(i int) object { return object{"entry": n.entryOf(list[i])} }
	ids, err := n.importEntries(ctx, len(list), describe)
	for i, id := range ids {
		list[i].id = id
	}
	return err
}

// importEntries imports a number of lines, and returns the id of each one's entry.
func (n *node) importEntries(ctx context.Context, count int, describe func(i int) object) ([]string, error) {
	ids := make([]string, count)
	for first := 0; first < count; first += importLines {
		lines := make([]object, min(importLines, count-first))
		for i := range lines {
			lines[i] = describe(first + i)
			lines[i]["line"] = i + 1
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
			return nil, err
		}
		n.index = report.Index
		for _, r := range report.Results {
			// Two of 40,000 random passport numbers may be equal; the second person is then not listed.
			if r.Code != "" && r.Code != "duplicate_person" {
				return nil, fmt.Errorf("an entry was refused: %s", r.Code)
			}
			ids[first+r.Line-1] = r.ID
		}
	}
	return ids, nil
}

func (n *node) entryOf(p listedPerson) object {
	e := benchmarks.MakeEntry(p.name.Recorded(), nil, "")
	e["nationalities"] = []any{p.nationality}
	if !p.listedBirth.IsZero() {
		e["births"] = []object{birthOf(p.listedBirth, p.place, p.hasPlace)}
	}
	if p.sex != "" {
		e["sex"] = p.sex
	}
	if p.hasParents {
		e["parents"] = object{"father": p.father, "mother": p.mother.Recorded()}
	}
	if p.hasDocument {
		e["documents"] = p.documents()
	}
	if p.face != nil {
		template := n.faces.template(p.face.reference)
		if p.face.quality > 0 {
			template["quality"] = p.face.quality
		}
		e["faces"] = []object{{"template": template}}
	}
	return e
}

func birthOf(date watchlist.PartialDate, place string, withPlace bool) object {
	if withPlace {
		return object{"date": date, "place": place}
	}
	return object{"date": date}
}

// listIndistinct gives the ids of the entries that the node flags as indistinct.
func (n *node) listIndistinct(ctx context.Context) (map[string]bool, error) {
	items, err := benchmarks.ListEntries(ctx, n.cluster, 0, "indistinct=true&limit=200")
	flagged := map[string]bool{}
	for _, e := range items {
		flagged[e.ID] = true
	}
	return flagged, err
}

func (p person) documents() []object {
	return []object{{"type": "passport", "number": p.passport, "issuer": p.nationality}}
}

// search sends one border check.
func (n *node) search(ctx context.Context, key string, p papers) (l lead, err error) {
	probe := object{
		"purpose": "border_check", "reason": "benchmark", "min_index": n.index,
		"names": []object{{"full": p.written}}, "birth": birthOf(p.birth, p.place, p.tellsPlace),
		"nationality": p.nationality, "documents": p.documents(),
	}
	if p.sex != "" {
		probe["sex"] = p.sex
	}
	if len(p.cannotAnswer) > 0 {
		probe["cannot_answer"] = p.cannotAnswer
	}
	if p.tellsParents {
		probe["parents"] = object{"father": p.father, "mother": p.mothersName}
	}
	if p.face != nil {
		probe["templates"] = []object{n.faces.template(p.face)}
	}
	err = n.call(ctx, key, "POST", "/v1/match", probe, &l)
	return l, err
}
