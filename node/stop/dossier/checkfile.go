package dossier

import (
	"cmp"
	"context"
	"crypto/x509"

	"vigie/cluster/member/pki"
	"vigie/cluster/registry"
	"vigie/watchlist"
)

// CheckFile keeps nothing of the file. A bad file is a result, and no error.
func (a Writer) CheckFile(_ context.Context, file []byte) (FileCheck, error) {
	finding, v := Inspect(file)
	if finding != Intact {
		return FileCheck{Result: string(finding)}, nil
	}
	setup, err := registry.Cluster.Get(a.Cluster.Registry())
	if err != nil {
		return FileCheck{}, err
	}
	own, err := x509.ParseCertificate(setup.CACert)
	if err != nil {
		return FileCheck{}, err
	}
	d := v.Disclosed()
	out := FileCheck{
		Result: string(finding), IsOwn: v.Authority == pki.SPKI(own), Fingerprint: v.Authority, IsExtract: v.Journal != nil,
		Country: string(d.Origin.Country), Authority: d.Origin.Authority, Node: cmp.Or(d.Nodes[v.Node], string(v.Node)),
		MadeBy: cmp.Or(d.Accounts[d.MadeBy], d.MadeBy), MadeAt: d.MadeAt.UTC(), Recipient: d.Recipient,
	}
	out.Gaps = watchlist.Map(v.ListGaps().Gaps, func(g gap) TrailGap { return TrailGap{Node: g.Node, Reason: g.Reason, Since: g.Since} })
	return out, nil
}
