package api

import (
	"vigie/node"
)

// DepsOf connects the API to a running node.
func DepsOf(n *node.Node) Deps {
	c, reg, first := n.Cluster, n.Cluster.Registry(), n.Galleries.First
	return Deps{
		Writer: c, Drafter: c, Consistency: c, Cluster: n,
		ClusterAdmin: c.Members, Removals: n.Removals, Calendar: n.Calendar, Rotation: rotationAdapter{n}, Eraser: eraseAdapter{n},

		Entries: reg, Editions: reg, Warrants: &n.Listing, Listing: &n.Listing, Holders: c.Replica.FSM,
		Reports: findableReports{reg, n.Documents}, Blobs: photoAdapter{c.Blobs, n},
		Provisional: provisionalAdapter{n.Provisional, c.Blobs},

		Matcher: first, Distinctness: first, Forecasts: first, AlertCounts: n.AlertCounts, SearchRules: reg,
		Faces: n.Galleries, Calibrations: n.Calibrations, Enroller: n.Faces, Pages: n.Faces,
		StoredPhotos: storedPhotosAdapter{&n.Examiner, n.Reencoder},
		Names:        n.Names, Families: familyAdapter{reg, n.Names}, Texts: n.Texts,

		Adjudications: reg, Notes: reg, Local: n.Records, Referrals: n.Referrals, Corrections: n.Referrals,
		Handovers: n.Papers, Webhooks: webhookAdapter{reg},

		Partners: n.Partners, PartnerKeys: n.Partners, Losses: n.Partners, Disclosures: n.Partners, Decisions: reg,
		Feeds: n.Couriers, EdgePosts: n.Posts,

		Auditor: n.Auditor, AuditReader: n.Evidence.OwnLog(), FormerLogs: formerLogAdapter{n}, Evidence: n.Papers,
		Statistics: n.Evidence, Activity: n.Evidence, Cases: n.Accounts, Thefts: n.Thefts,

		Accounts: n.Accounts, AccountList: n.Accounts, Factors: n.Accounts, Orders: n.Accounts, Passkeys: reg, Services: c.Replica.FSM,
	}
}
