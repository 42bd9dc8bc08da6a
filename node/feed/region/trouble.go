package region

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"vigie/cluster/store/disk"
	"vigie/watchlist"
)

const (
	// maxSilence is well above the two minutes by which the recorded contact of a linked post may lag.
	maxSilence = 5 * time.Minute
	// maxDelay is how long a linked post may take to fetch the list or to send its work.
	maxDelay = 15 * time.Minute
	// maxClockSeconds is how far a post's clock may be from its home's.
	maxClockSeconds = 300
	minFreePercent  = 10
)

// problemKind is one thing that can be wrong with a post. POST in its texts stands for the post's name.
type problemKind struct {
	code           string
	health         PostHealth
	detail, remedy string
}

// problemKinds are in the order of urgency.
var problemKinds = []problemKind{
	{
		"lacks_withdrawal", PostTrouble, "POST may still stop somebody who is off the list.",
		"Call it, and have it check every lead with the home before any measure.",
	},
	{
		"older_version", PostTrouble, "POST runs a version older than 1.5.0, so ITS LIST NO LONGER MOVES and its work waits.",
		"Upgrade it, which loses nothing. Until then, call it for each urgent entry, and ask whom it holds.",
	},
	{"silent", PostTrouble, "POST is silent.", "Call it, and have power, link and 'vigie status' checked there."},
	{
		"address", PostTrouble, "POST has lost its network address, so its tablets may not reach it.",
		"Have its cable checked and its address given back, or do what 'vigie-run doctor' says there.",
	},
	{"quarantine", PostTrouble, "POST refuses the list, which is IN QUARANTINE there.", "Read 'vigie status' there, or set it up anew."},
	{
		"unconfirmed", PostTrouble, "POST gets NO NEW ENTRIES since the restore.",
		"If it was not stolen: 'vigie cluster confirm --post POST --reason TEXT'.",
	},
	{"list_old", PostTrouble, "POST is linked, but lacks a part of the list.", "Check its link's speed, and 'vigie status' there."},
	{
		"disk", PostTrouble, "The disk of POST is nearly full, slow or failing.",
		"Run 'vigie doctor' there; make room or replace it.",
	},
	{
		"clock", PostTrouble, "The clock of POST is wrong or in doubt.",
		"Set it as 'vigie status' there says, and check its battery.",
	},
	{
		"nobody_decides", PostTrouble, "Nobody may decide at POST, so its referrals wait while it is cut off.",
		"Give it a supervisor, or appoint one of its own: 'vigie cluster post account POST LOGIN --decides'.",
	},
	{
		"unsent", PostTrouble,
		"POST holds unsent verdicts, discreet leads or audit events.", "Ask it who is held there, and read its log.",
	},
	{
		"provisional", PostTrouble, "POST has provisional entries that no other post finds.",
		"Read 'vigie provisional list' there, and enter them at home.",
	},
	{
		"models", PostTrouble, "POST lacks a face model or calibration of the home, or runs another.",
		"Give both the same version, models and settings under faces: see 'vigie-run doctor' on each.",
	},
	{
		"one_factor", PostTrouble, "At POST, a password alone opens accounts that need two factors.",
		"Set sign_in.domain there, and restart it.",
	},
	{
		"lacks_keys", PostTrouble, "POST has not taken the new keys.",
		"It does when it next asks. If it has a link and this stays, set it up anew.",
	},
	{"invitation_ended", PostTrouble, "The invitation of POST has ended unused.", "Add the post again, or remove it."},
	{"not_reported", PostUnknown, "POST has not reported its state.", "Start it, and check its link."},
	{
		"late_findings", "", "POST sent verdicts or discreet leads after its removal, which count for nothing.",
		"Look for late_finding in 'vigie audit list --lines' on the nodes that it asks, and call its officers.",
	},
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
	p.CutOff = found["silent"] || found["quarantine"] || found["older_version"]
	for _, kind := range problemKinds {
		if !found[kind.code] {
			continue
		}
		if len(p.Problems) == 0 {
			p.Health = kind.health
		}
		details := []string{strings.ReplaceAll(kind.detail, "POST", p.Name)}
		if kind.code == "models" {
			details = append(details, home.listDifferences(p.Contact)...)
		}
		p.Problems = append(p.Problems, PostProblem{
			Code: kind.code, Detail: strings.Join(details, " "), Remedy: strings.ReplaceAll(kind.remedy, "POST", p.Name),
		})
	}
}

// findProblems says, by code, what is wrong with a post in service.
func findProblems(p *EdgePostStatus, home standard, now time.Time) map[string]bool {
	isOlder := func(at int64, limit time.Duration) bool { return at > 0 && now.Sub(time.UnixMilli(at)).Abs() > limit }
	c, state := p.Contact, p.Contact.State
	isUnheard := isOlder(cmp.Or(c.At, p.JoinedAt), maxSilence)
	isCutOff := isUnheard || p.InQuarantine || p.Outdated
	isWithdrawalLate := isCutOff || isOlder(p.LacksSince, maxSilence)
	isDiskBad := state.Disk != disk.Healthy.String() || state.DiskFreePercent < minFreePercent
	return map[string]bool{
		"lacks_withdrawal": p.LacksSince > 0 && isWithdrawalLate,
		"older_version":    p.Outdated,
		"silent":           isUnheard,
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
		return len(problemKinds) + 1
	case len(p.Problems) == 0:
		return len(problemKinds)
	}
	return slices.IndexFunc(problemKinds, func(kind problemKind) bool { return kind.code == p.Problems[0].Code })
}
