package cluster

import (
	"net/http"

	"vigie/cluster/internal/evidence"
)

// This file wires the node's services. Each service gets the parts that it uses, never the Node.

func (n *Node) wireEvidence(control *http.ServeMux) {
	n.evidence = &evidence.Service{
		Self:         n.id.Node,
		Log:          n.log,
		Replica:      n.rep,
		Audit:        n.audit,
		Net:          n.net,
		Others:       n.book.others,
		Certificate:  n.vouched,
		Propose:      n.Propose,
		Linearizable: n.Linearizable,
	}
	n.evidence.Register(control)
}
