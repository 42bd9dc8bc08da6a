package account

import (
	"slices"

	"vigie/watchlist"
)

// Permission is what an operation demands, as its x-permission says.
type Permission string

// The permissions. Public needs no account and Own any account; all others go
// by role.
const (
	Public       Permission = "public"
	Own          Permission = "own"
	MatchRun     Permission = "match.run"
	EntriesRead  Permission = "entries.read"
	EntriesWrite Permission = "entries.write"
	// EntriesDecide erases, discloses beyond the sharing policy, and overrides when an entry alerts.
	EntriesDecide Permission = "entries.decide"
	// EntriesExport gives a copy of the entries of one's own service.
	EntriesExport Permission = "entries.export"
	// ProvisionalWrite lets a post that is cut off add what matches there alone.
	ProvisionalWrite Permission = "provisional.write"
	PhotosRead       Permission = "photos.read"
	ImportsWrite     Permission = "imports.write"
	AccountsManage   Permission = "accounts.manage"
	ClusterRead      Permission = "cluster.read"
	ClusterManage    Permission = "cluster.manage"
	AuditRead        Permission = "audit.read"
	AuditReplay      Permission = "audit.replay"
	MetricsRead      Permission = "metrics.read"

	CalibrationRead   Permission = "calibration.read"
	CalibrationDecide Permission = "calibration.decide"

	FamiliesRead   Permission = "families.read"
	FamiliesDecide Permission = "families.decide"

	VerdictsGive   Permission = "verdicts.give"
	VerdictsRead   Permission = "verdicts.read"
	VerdictsDecide Permission = "verdicts.decide"

	// CasesRead shows what has become of a listed person, and the clearances on his entries.
	CasesRead Permission = "cases.read"

	StatisticsRead Permission = "statistics.read"
	// StatisticsExact shows counts that are not rounded. They cover every service, so only the one that runs the cluster has it.
	StatisticsExact Permission = "statistics.exact"
	// IncidentsRead shows incidents, and IncidentsManage records them; RequestsManage is
	// for requests of people about their own data.
	IncidentsRead   Permission = "incidents.read"
	IncidentsManage Permission = "incidents.manage"
	RequestsManage  Permission = "requests.manage"
	// CanariesManage shows and marks the entries that nobody has business with.
	CanariesManage Permission = "canaries.manage"
	// WebhooksManage says which systems outside are told of the second line's records.
	WebhooksManage Permission = "webhooks.manage"
	// EvidenceExport gives the file on a hit to an authority.
	EvidenceExport Permission = "evidence.export"

	DocumentsRead  Permission = "documents.read"
	DocumentsWrite Permission = "documents.write"
)

// granted lists, per role, what it may do beside Public and Own. What isn't
// listed is refused. An officer sees of an entry only what a lead shows, and its
// photos while they compare it; a
// partner nothing yet; an administrator runs no search of the second line's,
// but may match in order to try out an enrolment. Whoever watches over searches
// may replay one, which shows ids and no person. An officer says what became of a lead
// that they were shown; what others found is for the second line.
func granted(r watchlist.Role) []Permission {
	switch r {
	case watchlist.RoleOfficer:
		return []Permission{MatchRun, VerdictsGive}
	case watchlist.RoleSupervisor:
		return []Permission{
			MatchRun, EntriesRead, ProvisionalWrite, PhotosRead, ClusterRead, CalibrationRead, DocumentsRead, FamiliesRead,
			VerdictsGive, VerdictsRead, VerdictsDecide, StatisticsRead, StatisticsExact, CasesRead,
		}
	case watchlist.RoleAdministrator:
		return []Permission{
			MatchRun, EntriesRead, EntriesWrite, EntriesExport, ProvisionalWrite, PhotosRead, ImportsWrite, AccountsManage,
			ClusterRead, ClusterManage, AuditRead, AuditReplay, MetricsRead, CalibrationRead, CalibrationDecide,
			DocumentsRead, DocumentsWrite, FamiliesRead, FamiliesDecide, StatisticsExact, EntriesDecide, CasesRead,
			VerdictsGive, VerdictsRead, VerdictsDecide, StatisticsRead, EvidenceExport, IncidentsRead, IncidentsManage, RequestsManage, CanariesManage, WebhooksManage,
		}
	case watchlist.RoleKeeper:
		return []Permission{
			MatchRun, EntriesRead, EntriesWrite, EntriesExport, PhotosRead, ImportsWrite, DocumentsRead, DocumentsWrite,
			ClusterRead, FamiliesRead, CasesRead,
		}
	case watchlist.RoleAuditor:
		return []Permission{
			AuditRead, AuditReplay, ClusterRead, MetricsRead, CalibrationRead, FamiliesRead, VerdictsRead, StatisticsRead, IncidentsRead,
			CanariesManage, CasesRead,
		}
	case watchlist.RoleNode:
		return []Permission{ClusterRead, MetricsRead, CalibrationRead}
	}
	return nil
}

// hosted lists what an account of another service than the one that runs the cluster may
// have of its role's permissions. Accounts, nodes, partners, what is decided for all, and
// the audit log, which tells what every service searches for, are the latter's.
func hosted() []Permission {
	return []Permission{
		MatchRun, EntriesRead, EntriesWrite, ProvisionalWrite, PhotosRead, ImportsWrite, ClusterRead, MetricsRead, CalibrationRead,
		FamiliesRead, VerdictsGive, VerdictsRead, VerdictsDecide, StatisticsRead, EvidenceExport, DocumentsRead, DocumentsWrite,
		EntriesExport, EntriesDecide, CasesRead,
	}
}

// Roles lists every role that an account can have.
func Roles() []watchlist.Role {
	return []watchlist.Role{
		watchlist.RoleOfficer, watchlist.RoleSupervisor, watchlist.RoleAdministrator,
		watchlist.RolePartner, watchlist.RoleAuditor, watchlist.RoleNode, watchlist.RoleKeeper,
	}
}

// Granted lists what an account may do beside Public and Own. The slice is the caller's.
func Granted(who watchlist.Principal) []Permission {
	return slices.DeleteFunc(slices.Clone(granted(who.Role)), func(p Permission) bool { return who.Authority != "" && !slices.Contains(hosted(), p) })
}

// Known reports whether p is one of the permissions above.
func (p Permission) Known() bool {
	return p == Public || p == Own || slices.Contains(granted(watchlist.RoleAdministrator), p)
}

// Allowed reports whether an account may do what p stands for. The empty role, an
// unknown role and an unknown permission are refused.
func Allowed(who watchlist.Principal, p Permission) bool {
	switch p {
	case Public:
		return true
	case Own:
		return slices.Contains(Roles(), who.Role)
	}
	return slices.Contains(granted(who.Role), p) && (who.Authority == "" || slices.Contains(hosted(), p))
}
