package cluster

import (
	"cmp"
	"net/http"

	"vigie/node/audit"
	"vigie/node/audit/trail"
	"vigie/watchlist"
)

// Trails copies audit logs between this node and the other machines.
func (n *Node) Trails() *trail.Service { return n.trails }

func wireTrails(n *Node, control *http.ServeMux, earlier []audit.Earlier) *trail.Service {
	s := &trail.Service{
		Store:     &trail.Store{Dir: n.dir.AuditCopies(), Key: n.id.NodeKey, Log: n.log, ReportLoss: n.losses.Report},
		Self:      n.id.Node,
		Own:       []trail.OwnLog{{Node: n.id.Node, Log: n.audit}},
		Uplink:    &n.upstream.Trail,
		Net:       n.net,
		Others:    n.directory.Others,
		Now:       n.Now,
		Reachable: func(id watchlist.NodeID) bool { return n.progress.get(id).ok },
		NameMember: func(id watchlist.NodeID) string {
			m, _ := n.rep.Registry.Member(id) // A former member goes by its id.
			return cmp.Or(m.Name, string(id))
		},
		SpareBytes: n.countSpareBytes,
		OpenCase:   n.losses.OpenCase,
		ScrubEvery: n.cfg.ScrubEvery,
	}
	for _, e := range earlier {
		if e.Log != nil {
			s.Own = append(s.Own, trail.OwnLog{Node: e.Node, Log: e.Log})
		}
	}
	s.Register(control)
	return s
}
