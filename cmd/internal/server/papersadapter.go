package server

import (
	"cmp"
	"context"
	"crypto/x509"
	"encoding/json"

	"vigie/api/facts"
	"vigie/cluster/member/pki"
	"vigie/internal/backend"
	"vigie/node/stop/dossier"
)

// WritePrivacyReport implements backend.Evidence.
func (a evidenceAdapter) WritePrivacyReport(r backend.Report) ([]byte, error) {
	var answers facts.Answers
	if err := json.Unmarshal(r.Answers, &answers); err != nil {
		return nil, err
	}
	page := &dossier.Privacy{Controller: r.Controller, Contact: r.Contact, Authorisation: r.Authorisation, Processors: r.Processors}
	answers.FillPrivacy(page, r.By, a.node.Cluster.Now())
	return dossier.PrivacyPage(page)
}

// WritePublicReport implements backend.Evidence.
func (a evidenceAdapter) WritePublicReport(r backend.Report) ([]byte, error) {
	var answers facts.Answers
	if err := json.Unmarshal(r.Answers, &answers); err != nil {
		return nil, err
	}
	page := answers.MakePublic(a.node.Cluster.Now())
	page.Contact = r.Contact
	return dossier.PublicPage(page)
}

// CheckFile implements backend.Evidence.
func (a evidenceAdapter) CheckFile(_ context.Context, file []byte) (backend.FileCheck, error) {
	finding, v := dossier.Inspect(file)
	if finding != dossier.Intact {
		return backend.FileCheck{Result: string(finding)}, nil
	}
	setup, err := a.node.Cluster.Registry().Cluster()
	if err != nil {
		return backend.FileCheck{}, err
	}
	own, err := x509.ParseCertificate(setup.CACert)
	if err != nil {
		return backend.FileCheck{}, err
	}
	d := v.Disclosed()
	out := backend.FileCheck{
		Result: string(finding), IsOwn: v.Authority == pki.SPKI(own), Fingerprint: v.Authority, IsExtract: v.Journal != nil,
		Country: string(d.Origin.Country), Authority: d.Origin.Authority, Node: cmp.Or(d.Nodes[v.Node], string(v.Node)),
		MadeBy: cmp.Or(d.Accounts[d.MadeBy], d.MadeBy), MadeAt: d.MadeAt.UTC(), Recipient: d.Recipient,
	}
	for _, g := range v.ListGaps().Gaps {
		out.Gaps = append(out.Gaps, backend.TrailGap{Node: g.Node, Reason: g.Reason, Since: g.Since})
	}
	return out, nil
}
