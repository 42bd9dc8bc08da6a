package desk

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"vigie/benchmarks"
	"vigie/matcher/eval"
)

// listedEvery says how many travellers of a manifest there are for each listed one.
const listedEvery = 100

// ManifestOptions say what MeasureManifest measures.
type ManifestOptions struct {
	// Binary is the program, and Names the folder of labelled names.
	Binary, Names string
	// Entries is the length of the list, Travellers that of the manifest, and Passes how often each role is measured.
	Entries, Travellers, Passes int
	Seed                        uint64
}

// ManifestPass holds the times for the same travellers as one manifest and as single requests, one after another.
type ManifestPass struct {
	Role     string        `json:"role"`
	Manifest time.Duration `json:"manifest_ns"`
	Singles  time.Duration `json:"singles_ns"`
	Alerts   int           `json:"alerts"`
}

// ManifestReport is the result of MeasureManifest.
type ManifestReport struct {
	Entries    int            `json:"entries"`
	Travellers int            `json:"travellers"`
	Passes     []ManifestPass `json:"passes"`
}

// manifestRoles are measured apart, because each answer to an officer is padded to a step of 25 ms.
var manifestRoles = []string{"supervisor", "officer"}

// MeasureManifest times manifests against single requests on one node. It fails if the two give different results.
func MeasureManifest(ctx context.Context, o ManifestOptions) (report *ManifestReport, err error) {
	s, list, err := drawList(o.Names, o.Seed, o.Entries)
	if err != nil {
		return nil, err
	}
	n, err := startWithList(ctx, o.Binary, list)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, n.close()) }()
	// Building the text index would take one core from the first passes.
	if err := benchmarks.AwaitTextIndex(ctx, n.cluster); err != nil {
		return nil, err
	}
	report = &ManifestReport{Entries: o.Entries, Travellers: o.Travellers}
	for _, role := range manifestRoles {
		for pass := range o.Passes {
			// The order alternates, because whichever comes second may find the caches warm.
			result, err := n.timeManifest(ctx, role, s.drawManifest(list, o.Travellers), pass%2 == 0)
			if err != nil {
				return nil, err
			}
			report.Passes = append(report.Passes, result)
		}
	}
	return report, nil
}

// drawManifest draws strangers and a few listed persons.
func (s *stream) drawManifest(list []listedPerson, count int) []papers {
	travellers := make([]papers, count)
	for i := range travellers {
		if travellers[i] = s.strangerPapers(); i%listedEvery == 0 {
			travellers[i] = s.ownPapers(list[s.r.IntN(len(list))].person)
		}
	}
	return travellers
}

func (n *node) timeManifest(ctx context.Context, role string, travellers []papers, manifestFirst bool) (ManifestPass, error) {
	pass := ManifestPass{Role: role}
	key, err := n.makeKey(ctx, role)
	if err != nil {
		return pass, err
	}
	var together struct{ Travellers []lead }
	singles := make([]lead, len(travellers))
	request := object{"file": writePAXLST(travellers), "purpose": "border_check", "reason": "benchmark", "min_index": n.index}
	for _, asManifest := range []bool{manifestFirst, !manifestFirst} {
		start := time.Now()
		if asManifest {
			err = n.call(ctx, key, "POST", "/v1/match/manifest", request, &together)
			pass.Manifest = time.Since(start)
		} else {
			for i := 0; i < len(travellers) && err == nil; i++ {
				singles[i], err = n.search(ctx, key, travellers[i])
			}
			pass.Singles = time.Since(start)
		}
		if err != nil {
			return pass, err
		}
	}
	if len(together.Travellers) != len(singles) {
		return pass, fmt.Errorf("the manifest has answers for %d of %d travellers", len(together.Travellers), len(singles))
	}
	for i, alone := range singles {
		if fmt.Sprint(together.Travellers[i]) != fmt.Sprint(alone) {
			return pass, fmt.Errorf("traveller %d got %+v in the manifest, but %+v alone", i+1, together.Travellers[i], alone)
		}
	}
	pass.Alerts = eval.Count(singles, lead.alerts)
	return pass, nil
}

// writePAXLST writes the travellers as a message. Each name is one component, so that it is searched as in a single request.
func writePAXLST(travellers []papers) []byte {
	const segmentsPerTraveller, otherSegments = 5, 4
	escape := strings.NewReplacer("?", "??", "'", "?'", "+", "?+", ":", "?:")
	out := []byte("UNH+1+PAXLST:D:05B:UN:IATA'\nBGM+745'\n")
	segments := segmentsPerTraveller*len(travellers) + otherSegments
	for _, p := range travellers {
		out = fmt.Appendf(out, "NAD+FL+++%s'", escape.Replace(p.written))
		if p.isWoman() {
			out = append(out, "ATT+2++F'"...)
			segments++
		}
		out = fmt.Appendf(out, "DTM+329:%s:102'NAT+2+%s'DOC+P+%s'LOC+91+%[2]s'\n",
			strings.ReplaceAll(p.birth.String(), "-", ""), p.nationality, p.passport)
	}
	return fmt.Appendf(out, "CNT+42:%d'\nUNT+%d+1'\n", len(travellers), segments)
}

func (p ManifestPass) ratio() float64 { return p.Manifest.Seconds() / p.Singles.Seconds() }

// Goals judges the ratio for each role.
func (r *ManifestReport) Goals() []eval.Goal {
	var goals []eval.Goal
	for _, role := range manifestRoles {
		var ratios []float64
		for _, p := range r.Passes {
			if p.Role == role {
				ratios = append(ratios, p.ratio())
			}
		}
		name := fmt.Sprintf("%d travellers against %d entries, manifest over single requests, %s", r.Travellers, r.Entries, role)
		g := eval.Goal{What: name, Want: 0.5, AtMost: true, Unit: "x"}.Judge(ratios...)
		for _, p := range r.Passes {
			if p.Role == role && p.ratio() == *g.Value {
				g.Rests = fmt.Sprintf("%d ms against %d ms, the median of %d passes", p.Manifest.Milliseconds(), p.Singles.Milliseconds(), len(ratios))
			}
		}
		goals = append(goals, g)
	}
	return goals
}

// Markdown lists the passes.
func (r *ManifestReport) Markdown() string {
	var b eval.Page
	b.Head("role | manifest, ms | single requests, ms | ratio | travellers with a lead")
	for _, p := range r.Passes {
		b.Rowf("%s | %d | %d | %.2f | %d", p.Role, p.Manifest.Milliseconds(), p.Singles.Milliseconds(), p.ratio(), p.Alerts)
	}
	return b.String()
}
