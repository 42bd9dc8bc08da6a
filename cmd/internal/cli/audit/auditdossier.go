package audit

import (
	"bytes"
	"cmp"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"time"

	agefile "filippo.io/age"

	"vigie/cmd/internal/cli"
	"vigie/internal/hint"
	"vigie/node/audit/evidence"
	"vigie/node/stop/dossier"
)

// readDossier reads an evidence file. identity names the private key if the file is encrypted.
func readDossier(file, identity string) ([]byte, error) {
	b, err := os.ReadFile(file)
	if err != nil || !dossier.IsEncrypted(b) {
		return b, err
	}
	if identity == "" {
		return nil, cli.Usagef("%s is encrypted: give the file of the private key, --identity KEY-FILE", file)
	}
	keys, err := cli.ReadIdentities(identity)
	if err != nil {
		return nil, err
	}
	plain, err := agefile.Decrypt(bytes.NewReader(b), keys...)
	if err == nil {
		b, err = io.ReadAll(plain)
	}
	if err != nil {
		return nil, hint.Wrap(fmt.Errorf("decrypt %s: %w", file, err), "It is for another key, or was changed on the way.")
	}
	return b, nil
}

// verifyDossier checks a node's signature on an evidence file. If the signature holds and open is not "", it writes
// the content to that path.
func verifyDossier(env *cli.Env, file, ca, identity, open string) error {
	b, err := readDossier(file, identity)
	if err != nil {
		return err
	}
	var trusted []*x509.Certificate
	if ca != "" {
		text, err := os.ReadFile(ca)
		if err != nil {
			return err
		}
		if trusted, err = dossier.Authorities(text); err != nil {
			return fmt.Errorf("%s: %w", ca, err)
		}
		if len(trusted) == 0 {
			return cli.Usagef("%s holds no certificate", ca)
		}
	}
	v, err := dossier.Verify(b, trusted...)
	if errors.Is(err, dossier.ErrAuthority) {
		return hint.Wrap(fmt.Errorf("%s does not hold: %w", file, err),
			"It is of another cluster, or the authority was replaced between: give the ca.pem of the time when the file was made.")
	}
	if err != nil {
		return hint.Wrap(fmt.Errorf("%s does not hold: %w", file, err),
			"It was changed after it was made, or is of somebody else. Ask whoever sent it for another copy.")
	}
	if open != "" {
		if _, err := cli.SaveBody(open, io.NopCloser(bytes.NewReader(b))); err != nil {
			return err
		}
	}
	return env.Emit(v, func(w io.Writer) {
		h := v.Disclosed()
		cli.Row(w, "ok", "whole and unchanged since "+cli.FormatTime(h.MadeAt))
		if v.Hit != nil {
			cli.Fieldf(w, "record", "%s, %s", v.Hit.Record.ID, v.Hit.Record.Status)
			cli.OptionalField(w, "digest of the decision", v.Hit.Stop.RecordDigest)
			cli.OptionalField(w, "digest at the handover", v.Hit.Stop.HandoverDigest)
			cli.OptionalField(w, "digest of the traveller", v.Hit.Stop.TravellerDigest)
		} else {
			writeJournalScope(w, v.Journal)
		}
		cli.Fieldf(w, "made by", "%s of %s, %s, for %s: %s",
			cli.Dash(h.Accounts[h.MadeBy]), h.Origin.Authority, h.Origin.Country, h.Recipient, h.Reason)
		cli.Fieldf(w, "audit events", "%d, each proved to have been in its node's log, %d of them shown in part; "+
			"%d other nodes remember the same", v.Events, v.Excerpts, v.Witnesses)
		if v.Hit != nil && v.Hit.LacksSearch {
			cli.Row(w, "MISSING", "the event of the search")
		}
		for i := range h.Logs {
			if c := h.Logs[i].Copy; c != nil && c.Until > 0 {
				cli.Row(w, "log of "+h.Nodes[h.Logs[i].Node],
					"read from a copy, which has nothing after "+cli.FormatTime(time.UnixMilli(c.Until)))
			}
			for _, gap := range listGaps(&h.Logs[i]) {
				cli.Row(w, "MISSING", "of the log of "+cmp.Or(h.Nodes[h.Logs[i].Node], string(h.Logs[i].Node))+": "+gap)
			}
		}
		how := "as given by --ca"
		if len(trusted) == 0 {
			how = "TAKEN FROM THE FILE: compare it with the one that the authority publishes, or give --ca"
		}
		cli.Row(w, "authority", v.Authority+", "+how)
	})
}

// writeJournalScope prints what a journal is about, and which parts of the audit logs were read for it.
func writeJournalScope(w io.Writer, j *dossier.Journal) {
	q := &j.Asked
	cli.Fieldf(w, "journal", "%s to %s", cli.FormatTime(time.UnixMilli(q.From)), cli.FormatTime(time.UnixMilli(q.Until)))
	cli.OptionalField(w, "entry", string(q.Entry))
	cli.OptionalField(w, "account", j.Accounts[q.Account])
	cli.OptionalField(w, "post", q.Post)
	whole := ", without a gap"
	if slices.ContainsFunc(j.Logs, func(l evidence.NodeEvidence) bool { return len(listGaps(&l)) > 0 }) {
		whole = ""
	}
	for _, p := range j.Parts() {
		read := "nothing of that time"
		if p.Last > 0 {
			read = fmt.Sprintf("events %d to %d%s", p.First, p.Last, whole)
		}
		cli.Row(w, "log of "+p.Node, fmt.Sprintf("%s; %d of them here", read, p.Shown))
	}
}

// listGaps lists the parts of a node's audit log that an evidence file lacks.
func listGaps(l *evidence.NodeEvidence) (out []string) {
	for _, g := range []struct {
		is   bool
		text string
	}{
		{l.Removed && l.LostUntil != 0, "all, since the node was lost before a restore, and no node that answered has a copy"},
		{l.LostFrom != 0, describeLostTime(time.UnixMilli(l.LostFrom), time.UnixMilli(l.LostUntil))},
		{l.Removed && l.LostUntil == 0, "all, since the node was removed from the cluster: look on its disk"},
		{l.Post != "", "all, since it has not arrived from the edge post: ask there"},
		{l.Missing && !l.Removed && !l.Damaged && l.Post == "", "all, since the node could not be asked in time"},
		{l.Damaged, "a part that is damaged, or not what the other nodes remember: ask why"},
		{l.Anew, "what was before it was begun anew, after the search: ask why"},
		{l.Dropped, "what was deleted for its age"},
		{l.Cut, "the oldest events, which were too many"},
		{l.Until > 0, "what came after " + cli.FormatTime(time.UnixMilli(l.Until))},
	} {
		if g.is {
			out = append(out, g.text)
		}
	}
	return out
}
