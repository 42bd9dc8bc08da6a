package api

import (
	"context"
	"net/http"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"vigie/api/client"
	"vigie/models"
	"vigie/watchlist"
)

// TestSecondEncoderInAnswers: leads, replays, impacts and the status of a node with
// a second encoder state its operating point, and those of others don't mention
// one.
func TestSecondEncoderInAnswers(t *testing.T) {
	t.Parallel()
	const entry = "SEN-0192f0c1-3333-7abc-8def-0123456789ab"
	point := &watchlist.OperatingPoint{TargetFPIR: 0.01, GallerySize: 50, FMR: 0.0002, Threshold: 0.3, LowQualityThreshold: 0.35, Calibration: "v2", Cohort: "d"}
	want := client.OperatingPoint{TargetFpir: 0.01, GallerySize: 50, Fmr: 0.0002, Threshold: 0.3, LowQualityThreshold: 0.35, Calibration: "v2", Cohort: "d"}
	asks := map[string]ask{
		"match":   {method: "POST", path: "/v1/match", role: officer, body: probeInput()},
		"replay":  replayAsk(auditor, map[string]any{"templates": nil, "photos": []any{map[string]any{"image": "AAAA"}}}),
		"impact":  {method: "POST", path: "/v1/entries/" + entry + "/impact", role: admin, body: map[string]any{"purpose": "investigation", "reason": "before activation"}},
		"cluster": {method: "GET", path: "/v1/cluster", role: auditor},
	}
	for _, second := range []*watchlist.OperatingPoint{nil, point} {
		encoder, configure := "", func(*setup) {}
		if second != nil {
			encoder, configure = "two", withSecondEncoder
		}
		r := newRig(t, configure)
		r.tap.match = func(context.Context, watchlist.Probe) (*watchlist.Lead, error) {
			return &watchlist.Lead{SecondPoint: second}, nil
		}
		r.tap.replay = func(watchlist.ReplayQuery) (*watchlist.Replay, error) {
			return &watchlist.Replay{SecondPoint: second, Source: watchlist.ThresholdNow, Candidates: []watchlist.ReplayCandidate{{Rank: 1, FaceMatch: watchlist.FaceMatch{Entry: entry}, Encoder: encoder, Status: watchlist.StatusActive}}}, nil
		}
		r.tap.impact = func(watchlist.ImpactQuery) (*watchlist.Impact, error) {
			return &watchlist.Impact{Entry: entry, Status: watchlist.StatusActive, SecondPoint: second, Population: watchlist.PopulationImpact{Population: watchlist.Population{State: watchlist.PopulationNone}}}, nil
		}
		for name, a := range asks {
			rec := r.want(http.StatusOK, a)
			body := rec.Body.String()
			if second == nil {
				if strings.Contains(body, "second") || strings.Contains(body, `"encoder"`) {
					t.Errorf("%s: an answer without a second encoder mentions one: %s", name, body)
				}
				continue
			}
			var got client.OperatingPoint
			switch name {
			case "match":
				got = decode[client.Lead](t, rec).SecondOperatingPoint
			case "replay":
				out := decode[client.Replay](t, rec)
				if got = out.SecondOperatingPoint; out.Candidates[0].Encoder != "two" {
					t.Errorf("replay: %s", body)
				}
			case "impact":
				got = decode[client.Impact](t, rec).SecondOperatingPoint
			default:
				e := decode[client.ClusterStatus](t, rec).SecondEncoder
				used, recipe := r.node.Galleries.Second.Calibration(), mustRead(models.OpenRecipe("reid-0095"))
				if got = want; e.Recipe != recipe.ID || e.Model != used.Model() || e.Licence != recipe.File.Licence || string(e.Use) != recipe.Use ||
					e.Calibration != used.Version() || e.Cohort != used.Cohort() || e.Gallery.Model != used.Model() {
					t.Errorf("status: %s", body)
				}
			}
			if d := cmp.Diff(want, got); d != "" {
				t.Errorf("%s: %s", name, d)
			}
		}
	}
}
