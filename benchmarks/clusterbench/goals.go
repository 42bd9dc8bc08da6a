package clusterbench

import (
	"vigie/matcher/eval"
)

// goals judges the report against the goals.
func goals(r *Report) []eval.Goal {
	var rate, ratio, p99, fresh, restart, edge []float64
	for _, w := range r.Writes {
		if w.Clients == 64 && w.Face {
			rate, ratio, p99 = append(rate, w.PerSecond), append(ratio, w.Ratio), append(p99, w.Latency.P99)
		}
	}
	for _, s := range r.Joins {
		fresh = append(fresh, s.TotalMillis/1000)
	}
	for _, s := range r.Restarts {
		restart = append(restart, s.Millis/1000)
	}
	for _, t := range r.Idle {
		if t.Profile == "feed" { // a node that takes part in raft can't be so quiet
			edge = append(edge, t.GBPerMonth)
		}
	}
	var imported, killP50, killP99, moveP99, failed, lost []float64
	if r.Import != nil {
		imported = []float64{r.Import.PerSecond}
	}
	if r.Kills != nil {
		killP50, killP99, lost = []float64{r.Kills.Gap.P50}, []float64{r.Kills.Gap.P99}, []float64{float64(r.Kills.Lost)}
	}
	if r.Transfers != nil {
		moveP99 = []float64{r.Transfers.Gap.P99}
	}
	lostRolling := []float64(nil)
	if r.Rolling != nil {
		failed, lostRolling = []float64{float64(r.Rolling.ReadsFailed)}, []float64{float64(r.Rolling.Lost)}
	}
	return []eval.Goal{
		eval.AtLeast("durable REST writes per second, 64 clients", 4000, "", rate...),
		eval.AtLeast("the same over bare raft with the same payload", 0.4, "x", ratio...),
		eval.AtMost("the same, p99", 50, "ms", p99...),
		eval.AtLeast("bulk import, entries per second", 20000, "", imported...),
		eval.AtMost("kill -9 of the leader: write gap, p50", 800, "ms", killP50...),
		eval.AtMost("kill -9 of the leader: write gap, p99", 1500, "ms", killP99...),
		eval.AtMost("kill -9 of the leader: acknowledged writes lost", 0, "", lost...),
		eval.AtMost("planned transfer: write gap, p99", 150, "ms", moveP99...),
		eval.AtMost("new node to its first correct match with the whole list", 3, "s", fresh...),
		eval.AtMost("restart to the first correct match with the whole list", 1, "s", restart...),
		eval.AtMost("rolling restart under load: failed reads", 0, "", failed...),
		eval.AtMost("rolling restart under load: acknowledged writes lost", 0, "", lostRolling...),
		eval.AtMost("edge post, idle and with 1,000 changes a day: GB in 30 days, extrapolated", 0.4, "GB", edge...),
	}
}
