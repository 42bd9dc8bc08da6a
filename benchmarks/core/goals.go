package core

import "vigie/matcher/eval"

// goals judges the path from photo to answer: at a gallery of 100,000, over
// HTTPS, warm.
func goals(r *Report) []eval.Goal {
	p50 := func(p PhotoPass) float64 { return p.Latency.P50 }
	ratio := func(p PhotoPass) float64 { return p.Ratio }
	portrait, large := r.passes(0), r.passes(1)
	var scaling, memory []float64
	for _, rate := range r.Rates {
		scaling = append(scaling, rate.Ratio)
	}
	if r.WorkersMB > 0 {
		memory = []float64{r.WorkersMB}
	}
	return append([]eval.Goal{
		eval.AtMost("512 px portrait to answer, p50", 60, "ms", each(portrait, p50)...),
		eval.AtMost("512 px portrait to answer, p99", 110, "ms", each(portrait, func(p PhotoPass) float64 { return p.Latency.P99 })...),
		eval.AtMost("512 px portrait to answer over go-face alone on the same file, by p50", 0.7, "x", each(portrait, ratio)...),
		eval.AtMost("12-megapixel JPEG to answer, p50", 120, "ms", each(large, p50)...),
		eval.AtLeast("12-megapixel JPEG: go-face alone on the same file over ours, by p50", 8, "x",
			each(large, func(p PhotoPass) float64 { return 1 / p.Ratio })...),
		eval.AtLeast("portraits per second, node on two cores over one", 1.7, "x", scaling...),
		eval.AtMost("memory in RAM of a node with two face workers and an empty list, after photos", 300, "MB", memory...),
	}, judgeRecommended(r, r.passes(2))...)
}

// judgeRecommended judges time and memory with the recommended models.
func judgeRecommended(r *Report, passes []PhotoPass) []eval.Goal {
	var megabytes []float64
	if r.RecommendedMB > 0 {
		megabytes = []float64{r.RecommendedMB}
	}
	speed := eval.Goal{What: "recommended models: 512 px portrait to answer over go-face alone", Want: 0.7, AtMost: true, Unit: "x"}
	memory := eval.Goal{What: "recommended models: memory in RAM, after photos", Want: 350, AtMost: true, Unit: "MB"}
	return []eval.Goal{speed.Judge(each(passes, func(p PhotoPass) float64 { return p.Ratio })...), memory.Judge(megabytes...)}
}

// passes gives the passes of the i-th picture.
func (r *Report) passes(i int) []PhotoPass {
	var out []PhotoPass
	for _, p := range r.PhotoPasses {
		if i < len(r.Photos) && p.What == r.Photos[i].What {
			out = append(out, p)
		}
	}
	return out
}

func each(passes []PhotoPass, of func(PhotoPass) float64) []float64 {
	out := make([]float64, len(passes))
	for i, p := range passes {
		out[i] = of(p)
	}
	return out
}
