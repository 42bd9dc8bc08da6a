package facts

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"vigie/api/client"
	"vigie/node/stop/dossier"
	"vigie/watchlist"
)

// Answers holds what a node has answered. The statistics must be rounded, and only the privacy report needs the inventory.
type Answers struct {
	Status      *client.ClusterStatus
	Calibration *client.Calibration
	Statistics  *client.Statistics
	Inventory   *client.Inventory
}

// FillPrivacy sets all that a node knows of the privacy report, which the account named by writes now.
func (a Answers) FillPrivacy(out *dossier.Privacy, by string, now time.Time) {
	st, calib, numbers, inventory := a.Status, a.Calibration, a.Statistics, a.Inventory
	set := st.Settings
	out.Origin = watchlist.Origin{Country: watchlist.Country(st.Origin.Country), Authority: st.Origin.Authority}
	out.MadeAt, out.MadeBy, out.Node, out.Version = now.UTC(), by, st.Node.Name, st.Version
	out.Purposes = []watchlist.Purpose{
		watchlist.PurposeBorderCheck, watchlist.PurposeSecondLine, watchlist.PurposeInvestigation, watchlist.PurposeTest,
	}
	out.Categories = []watchlist.Category{
		watchlist.CategorySmuggler, watchlist.CategoryTrafficker, watchlist.CategoryDocumentFraud, watchlist.CategoryFacilitator,
	}
	out.Entries, out.TargetFPIR = st.Stamp.Entries, set.TargetFpir
	out.Ended, out.Traces, out.Session = describeRetentionFrench(set.EndedS), formatDaysFrench(set.TracesS), formatDaysFrench(set.SessionS)
	out.AuditKept = "effacé au bout de " + formatDaysFrench(set.AuditS)
	if set.Unrecorded {
		out.AuditKept += " ; sur ce serveur, les recherches continuent quand il ne peut être écrit, et y sont inscrites ensuite"
	}
	for _, m := range st.Members {
		out.Members = append(out.Members, m.Name)
	}
	out.Calibration = toCalibrationFacts(calib)
	out.Rounded, out.Practice = numbers.RoundedTo, sumClosedPeriods(numbers)
	if len(out.Practice) > 0 {
		out.Since = out.Practice[0].Period
	}
	out.ByLegalBasis, out.ByAge = inventory.ByLegalBasis, inventory.ByAge
	addUserFacts(inventory, out)
	addPartnerFacts(inventory, out)
}

// MakePublic returns the content of the public page, without its contact.
func (a Answers) MakePublic(now time.Time) *dossier.Public {
	st, calib, numbers := a.Status, a.Calibration, a.Statistics
	out := &dossier.Public{
		Origin: watchlist.Origin{Country: watchlist.Country(st.Origin.Country), Authority: st.Origin.Authority}, MadeAt: now.UTC(),
		Ended: describeRetentionFrench(st.Settings.EndedS), AuditKept: "effacée au bout de " + formatDaysFrench(st.Settings.AuditS),
		TargetFPIR: st.Settings.TargetFpir, Calibration: toCalibrationFacts(calib), Rounded: numbers.RoundedTo,
		Periods: sumClosedPeriods(numbers),
	}
	out.Calibration.Decision = nil // names an account
	for _, n := range numbers.Nodes {
		if n.EdgePost {
			out.Apart++
		} else if !n.Complete {
			out.Partial = true
		}
	}
	return out
}

func toCalibrationFacts(c *client.Calibration) dossier.Calibration {
	out := dossier.Calibration{Version: c.Version, Model: c.Report.Model}
	byFold := map[string][]dossier.Measured{}
	for _, f := range c.Report.Folds {
		byFold[f.Fold] = append(byFold[f.Fold], dossier.Measured{
			Group: f.Group, Persons: f.Persons, FMR: f.SharedFmr, Strangers: f.ImpostorPairs, FNMR: f.SharedFnmr, Mated: f.MatedPairs,
		})
	}
	out.Groups = dossier.PoolFolds(byFold)
	if d, found := watchlist.Find(c.History, func(d client.CalibrationDecision) bool { return d.Version == c.Version }); found {
		out.Decision = &watchlist.CalibrationDecision{Version: d.Version, By: d.By, At: d.At.UnixMilli(), Reason: d.Reason}
	}
	return out
}

// addUserFacts adds the accounts of each role, the programs that may search, and the posts that hold a copy of the list.
func addUserFacts(in *client.Inventory, out *dossier.Privacy) {
	for _, r := range []dossier.RoleUse{
		{Role: watchlist.RoleOfficer, May: "chercher, et dire ce qu'est devenue une piste"},
		{Role: watchlist.RoleSupervisor, May: "voir les fiches, conclure"},
		{Role: watchlist.RoleAdministrator, May: "tenir la liste, les comptes et les réglages"},
		{Role: watchlist.RoleKeeper, May: "tenir la liste de son service"},
		{Role: watchlist.RoleAuditor, May: "relire les journaux, sans voir les fiches"},
	} {
		r.Accounts = in.Accounts[string(r.Role)]
		out.Roles = append(out.Roles, r)
	}
	for _, k := range in.Programs {
		out.Programs = append(out.Programs, dossier.ProgramUse{Label: k.Name, Post: k.Place, Role: watchlist.Role(k.Role)})
	}
	for _, p := range in.Posts {
		out.Posts = append(out.Posts, dossier.PostUse{Name: p.Name, Records: p.Sent, Removed: p.Removed})
	}
}

// addPartnerFacts adds what is exchanged with other countries.
func addPartnerFacts(in *client.Inventory, out *dossier.Privacy) {
	if len(in.Partners) == 0 {
		return
	}
	policy := in.Policy
	out.Policy = dossier.Policy{Revision: policy.Revision, By: cmp.Or(in.PolicyDecider, policy.DecidedBy), At: policy.DecidedAt}
	for _, g := range policy.Grants {
		what := watchlist.Map(g.Categories, func(k client.Category) string { return dossier.Word(k) })
		if len(what) == 0 {
			what = append(what, "toutes les catégories")
		}
		if g.Reports {
			what = append(what, "documents signalés")
		}
		groups := watchlist.Map(g.Groups, func(x client.FieldGroup) string { return dossier.Word(x) })
		out.Policy.Grants = append(out.Policy.Grants,
			dossier.Grant{To: g.Partner, What: strings.Join(what, ", "), Groups: strings.Join(groups, ", ")})
	}
	for _, x := range in.Partners {
		u := dossier.PartnerUse{
			Country: x.Place, Name: x.Name, Sent: fmt.Sprintf("%d fiches ou documents", x.Sent), Received: "rien",
		}
		if x.ReceivedEntries+x.ReceivedReports > 0 {
			u.Received = fmt.Sprintf("%d fiches, %d documents signalés", x.ReceivedEntries, x.ReceivedReports)
		}
		out.Partners = append(out.Partners, u)
	}
	slices.SortFunc(out.Partners, func(a, b dossier.PartnerUse) int { return strings.Compare(a.Country, b.Country) })
}

// formatDaysFrench writes a number of seconds as a duration in French.
func formatDaysFrench(s int64) string {
	switch {
	case s == 0:
		return "aucun délai"
	case s%86400 == 0:
		return fmt.Sprintf("%d jours", s/86400)
	}
	return fmt.Sprintf("%d heures", (s+3599)/3600)
}

// describeRetentionFrench says in French what becomes of a record that has ended.
func describeRetentionFrench(s int64) string {
	if s == 0 {
		return "gardée sans limite"
	}
	return "effacée au bout de " + formatDaysFrench(s)
}

// sumClosedPeriods sums the counts of all posts for each period that has ended.
func sumClosedPeriods(st *client.Statistics) (out []dossier.Period) {
	for _, r := range st.Rows {
		if r.AllPosts && !r.Running {
			out = append(out, dossier.Period{
				Period: r.Period, Searches: r.Searches, Leads: r.Leads, Confirmed: r.Confirmed, NotSamePerson: r.NotSamePerson,
				Inconclusive: r.Inconclusive,
			})
		}
	}
	return out
}
