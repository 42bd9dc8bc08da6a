package region

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"vigie/cluster/store/disk"
	"vigie/internal/texts"
	"vigie/watchlist"
)

const (
	// maxSilence is well above the two minutes by which the recorded contact of a linked post may lag.
	maxSilence = 5 * time.Minute
	// maxBreak is how long a post whose connection broke may take to reach any node again, and that node to record it.
	maxBreak = 5 * time.Second
	// maxDelay is how long a linked post may take to fetch the list or to send its work.
	maxDelay = 15 * time.Minute
	// maxClockSeconds is how far a post's clock may be from its home's.
	maxClockSeconds = 300
	minFreePercent  = 10
)

// problemCodes are the things that can be wrong with a post, in the order of urgency. The package texts has their words.
var problemCodes = []string{
	"lacks_withdrawal", "older_version", "silent", "address", "quarantine", "unconfirmed", "list_old", "disk", "clock", "nobody_decides",
	"unsent", "provisional", "models", "one_factor", "lacks_keys", "host_refused", "invitation_ended", "not_reported", "late_findings",
}

// judgePost fills in a post's problems and health.
func judgePost(p *EdgePostStatus, home standard, now time.Time) {
	var found map[string]bool
	switch {
	case p.RemovedAt > 0:
		found = map[string]bool{"late_findings": p.LateFindings > 0}
	case p.JoinedAt == 0:
		p.Health = PostUnknown
		found = map[string]bool{"invitation_ended": now.UnixMilli() >= p.EndsAt}
	default:
		p.Health = PostOK
		p.Deciders = countDeciders(&p.EdgePost)
		found = findProblems(p, home, now)
	}
	p.Unheard = found["silent"]
	p.CutOff = found["cut_off"]
	for _, code := range problemCodes {
		if !found[code] {
			continue
		}
		if code == "not_reported" && len(p.Problems) == 0 {
			p.Health = PostUnknown
		} else if code != "not_reported" && code != "late_findings" {
			p.Health = PostTrouble
		}
		problem := PostProblem{Code: code, Title: texts.Find("post_problem", code).Fill(p.Name), Advice: texts.Find("post_remedy", code)}
		if strings.Contains(problem.Advice.English, "%s") {
			problem.Advice = problem.Advice.Fill(p.Name)
		}
		if problem.Detail = problem.Title.English + "."; code == "models" {
			problem.Detail = strings.Join(append([]string{problem.Detail}, home.listDifferences(p.Contact)...), " ")
		}
		p.Problems = append(p.Problems, problem)
	}
}

// findProblems says, by code, what is wrong with a post in service. The key "cut_off" is no problem of its own: it tells that the post
// will not get a change soon. A link that has only just broken often returns by itself.
func findProblems(p *EdgePostStatus, home standard, now time.Time) map[string]bool {
	isOlder := func(at int64, limit time.Duration) bool { return at > 0 && now.Sub(time.UnixMilli(at)).Abs() > limit }
	c, state := p.Contact, p.Contact.State
	isUnheard := isOlder(cmp.Or(c.At, p.JoinedAt), maxSilence)
	isCutOff := isUnheard || p.InQuarantine || p.Outdated
	isWithdrawalLate := isCutOff || isOlder(p.LacksSince, maxSilence)
	isDiskBad := state.Disk != disk.Healthy.String() || state.DiskFreePercent < minFreePercent
	_, refusedHosts := p.SplitHosts()
	return map[string]bool{
		"lacks_withdrawal": p.LacksSince > 0 && isWithdrawalLate,
		"older_version":    p.Outdated,
		"cut_off":          isCutOff,
		"silent":           isUnheard || isOlder(c.BrokenAt, maxBreak),
		"quarantine":       p.InQuarantine,
		"unconfirmed":      p.Unconfirmed,
		"list_old":         !isCutOff && !p.Unconfirmed && isOlder(cmp.Or(c.CurrentAt, p.JoinedAt), maxDelay),
		"disk":             c.HasState() && isDiskBad,
		"clock":            c.ClockInDoubt || max(c.ClockAhead, -c.ClockAhead) > maxClockSeconds,
		"nobody_decides":   p.Deciders == 0,
		"unsent":           isOlder(c.UnsentSince, maxDelay),
		"provisional":      state.Provisional > 0,
		"models":           state.ModelsBehind || len(home.listDifferences(c)) > 0,
		"one_factor":       state.Setup.Reported && !state.Setup.HasPasskeys && home.demandsTwoFactors(&p.EdgePost),
		"address":          state.Setup.LacksAddress,
		"lacks_keys":       p.LacksKeys,
		"host_refused":     len(refusedHosts) > 0,
		"not_reported":     !c.HasState(),
	}
}

// countDeciders counts the persons who can decide at a post. A key never decides.
func countDeciders(p *watchlist.EdgePost) (count int) {
	for _, a := range p.Accounts {
		isOnItsWay := p.HasNotHeard(a) && max(a.GrantedAt, a.AppointedAt) > p.AccountsHeard
		isThere := !a.Closed && !a.Left && !isOnItsWay
		if isThere && a.MayDecide() && !a.Key && a.Role.SecondLine() {
			count++
		}
	}
	return count
}

// compareUrgency orders posts by their worst problem. Removed posts come last.
func compareUrgency(a, b EdgePostStatus) int { return cmp.Compare(rankPost(&a), rankPost(&b)) }

func rankPost(p *EdgePostStatus) int {
	switch {
	case p.RemovedAt > 0:
		return len(problemCodes) + 1
	case len(p.Problems) == 0:
		return len(problemCodes)
	}
	return slices.Index(problemCodes, p.Problems[0].Code)
}
