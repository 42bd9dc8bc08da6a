package server

import (
	"vigie/api"
	"vigie/api/auth"
	"vigie/cluster"
	"vigie/cluster/registry"
	"vigie/cmd/internal/engine"
	"vigie/cmd/internal/galleries"
	"vigie/cmd/internal/theft"
	"vigie/index/listing"
)

// The API finds these interfaces by type assertion on the values of apiDeps. Without the checks below, a changed signature would
// turn a feature off in silence. TestBackendIsCheckedAtCompileTime fails if one is missing.
var (
	_ auth.HomeOrders        = postAdapter{}
	_ api.EntryRows          = (*listing.Index)(nil)
	_ api.SentReader         = (*registry.Store)(nil)
	_ api.UndoReader         = (*registry.Store)(nil)
	_ api.DueLister          = eraseAdapter{}
	_ api.RulesForecaster    = (*galleries.Manager)(nil)
	_ api.ReportFinder       = findableReports{}
	_ api.BatchLister        = (*registry.Store)(nil)
	_ api.EndConfirmer       = (*registry.Store)(nil)
	_ api.ListHistory        = (*registry.Store)(nil)
	_ api.OwnerTasks         = (*registry.Store)(nil)
	_ api.PositionReader     = (*registry.Store)(nil)
	_ api.WriteCounter       = (*registry.Store)(nil)
	_ api.AddressChecker     = (*statusAdapter)(nil)
	_ api.ServedPosts        = (*theft.Responder)(nil)
	_ api.TheftChanges       = (*theft.Responder)(nil)
	_ api.IndexedLog         = auditAdapter{}
	_ api.CertificateChecker = calendarAdapter{}
	_ api.AddressLister      = edgeAdapter{}
	_ api.PartnerSurveyor    = edgeAdapter{}
	_ api.PostSurveyor       = edgeAdapter{}
	_ api.DetectorNamer      = engine.Engine(nil)
	_ api.GapReader          = evidenceAdapter{}
	_ api.TrailReader        = evidenceAdapter{}
	_ api.FormerLogLister    = formerLogAdapter{}
	_ api.CourierWriter      = partnerAdapter{}
	_ api.KeyReplacer        = partnerAdapter{}
	_ api.ObstacleFinder     = partnerAdapter{}
	_ api.Recovery           = partnerAdapter{}
	_ api.UnsettledLister    = partnerAdapter{}
	_ api.SmallCopies        = photoAdapter{}
	_ api.FactorRules        = postAdapter{}
)

// The type of the local records is private to package cluster, so it is checked in a function that never runs.
func _(node *cluster.Node) {
	var (
		_ api.ArrestLister    = node.LocalRecords()
		_ api.LossLister      = node.LocalRecords()
		_ api.StopSupport     = node.LocalRecords()
		_ api.ReversalSupport = node.LocalRecords()
		_ api.RemovalReader   = node.LocalRecords()
		_ api.CustodySupport  = node.LocalRecords()
	)
}
