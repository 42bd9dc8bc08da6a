package audit

import (
	"bytes"
	"context"
	"encoding/hex"
	"errors"
	"regexp"
	"strings"
	"sync"
	"time"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/access"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/node/account"
	"vigie/node/stop/dossier"
	"vigie/watchlist"
	"vigie/watchlist/sharing"
	"vigie/watchlist/stop/lifecycle"
)

// Handler serves the audit log, evidence, cases and statistics.
type Handler struct {
	*request.Env
	Access  *access.Filter
	Records *access.Records
	// Tasks returns the stops that wait for the caller's service.
	Tasks func(*request.Call) (client.StopList, error)
	// PartnerTasks lists what waits for a decision on partners.
	PartnerTasks func() ([]client.PartnerTask, error)

	verifying sync.Mutex // held while the whole audit log is read
}

// VerifyAudit checks the whole audit log of this node.
func (h *Handler) VerifyAudit(context.Context, gen.VerifyAuditRequestObject) (gen.VerifyAuditResponseObject, error) {
	if !h.verifying.TryLock() {
		return nil, request.Fail("overloaded")
	}
	defer h.verifying.Unlock()
	p, err := h.Node.Evidence.OwnLog().Verify()
	if err != nil {
		return nil, err
	}
	out := gen.VerifyAudit200JSONResponse{
		Intact: p.Damage == "", Events: int64(p.Events), Head: p.Head, Remembered: int64(p.Remembered), Damage: p.Damage,
	}
	if len(h.Node.Cluster.Status().Members) < 2 {
		out.Remembered = 0 // A lone node has only its own word.
	}
	out.LastAt = wire.OptionalTime(p.LastTime)
	err = h.verifyFormerLogs(&out)
	return out, err
}

func auditOut(e watchlist.AuditEvent) client.AuditEvent {
	out := client.AuditEvent{
		Seq: int64(e.Seq), Prev: hex.EncodeToString(e.Prev), Time: wire.TimeAt(e.Time), Kind: client.AuditEventKind(e.Kind),
		Operation: e.Operation, Principal: e.Principal, Role: string(e.Role), Post: e.Post,
		Purpose: string(e.Purpose), Reason: e.Reason, Outcome: e.Outcome, Query: string(e.Query),
		Entries: wire.CastAll[string](e.Entries), Evidence: wire.CastAll[string](e.Evidence),
		Index: int64(e.Index), StateHash: e.StateHash, Threshold: e.Threshold, SecondThreshold: e.SecondThreshold,
		LeadOutcome: client.LeadOutcome(e.LeadOutcome), Decision: wire.LeadDecisionOut(e.Decision),
		Recipient: e.Recipient, Subject: e.Subject, Changes: e.Changes, Address: e.Address,
		Reports: wire.CastAll[string](e.Reports), Suppressed: wire.CastAll[string](e.Suppressed),
		Authority: e.Authority, Limited: watchlist.Map(e.Limited, func(l watchlist.Limited) client.LimitedView {
			return client.LimitedView{EntryId: string(l.Entry), Groups: l.Groups}
		}),
	}
	for _, f := range e.Findings {
		if f.Step == nil && f.Measure == nil && f.Encounter.Discreet {
			out.Withheld = append(out.Withheld, string(f.Encounter.Entry))
		} else {
			out.Kept = true
		}
	}
	if len(e.Models) > 0 {
		out.Models = client.StringMap(e.Models)
	}
	return out
}

const personalExportDetail = "Whoever gives a file to an authority answers for it: sign in with an account."

// ExportDossier returns the signed dossier of a hit, for an authority.
func (h *Handler) ExportDossier(ctx context.Context, req gen.ExportDossierRequestObject) (gen.ExportDossierResponseObject, error) {
	c := request.CallOf(ctx)
	c.Event.Subject, c.Event.Reason, c.Event.Recipient = "adjudication:"+req.Adjudication, req.Body.Reason, req.Body.Recipient
	if c.Caller.Machine {
		return nil, request.FailDetail("people_only", personalExportDetail)
	}
	if watchlist.AdjudicationID(req.Adjudication).Origin() != h.Node.Cluster.Origin().Country {
		return nil, request.FailDetail("not_found", "That record is another country's, which has the evidence: ask it for its court file.")
	}
	a, err := h.Records.FindLatest(ctx, req.Adjudication)
	if err != nil {
		return nil, err
	}
	if h.Node.Records.IsAboutDocument(&a) {
		return nil, request.FailDetail("bad_transition", access.AboutDocumentDetail)
	}
	if a.HadCustody() {
		h.Node.Records.Refresh(&a)
	} else if a.Status != watchlist.VerdictConfirmed && !req.Body.Unconfirmed {
		return nil, request.Fail("not_confirmed")
	}
	v := h.Access.VisibilityOf(c)
	if e, err := h.Node.Registry.Entry(a.Encounter.Entry); err == nil {
		if err := v.Require(c, e, sharing.Whole); err != nil { // the file has the entry as it stood
			return nil, err
		}
	} else if !v.SeesAll() && c.Caller.Authority != "" && a.Compared == nil {
		return nil, err // whose it was is erased with it
	}
	if a.Compared != nil {
		if err := v.Require(c, a.Compared, sharing.Whole); err != nil {
			return nil, err
		}
	}
	c.Event.Query, c.Event.Entries = a.Encounter.Query, []watchlist.EntryID{a.Encounter.Entry}
	stop := h.Node.Records.ReadStop(new(a))
	lifecycle.NoteLastWord(&a, stop[0].Alert, h.Now().UnixMilli())
	view, err := h.Records.ViewOnPaper(c, stop, func(l *lifecycle.Lead) bool {
		return l.Record.Document || l.Record.Status == watchlist.VerdictConfirmed || l.DescribesPersonOf(stop[0])
	})
	if err != nil {
		return nil, err
	}
	file, err := request.RunJob(ctx, h.Scheduler, h.Node.Papers.Dossier,
		dossier.Disclosure{Record: a, By: c.Caller.ID, Recipient: req.Body.Recipient, Reason: req.Body.Reason, View: view})
	if err != nil {
		return nil, err
	}
	if err := h.announceGaps(c, file); err != nil {
		return nil, err
	}
	return gen.ExportDossier200ApplicationoctetStreamResponse{Body: bytes.NewReader(file), ContentLength: int64(len(file))}, nil
}

// maxJournal is the longest period that one file covers.
const maxJournal = 92 * 24 * time.Hour

// ExportAudit returns the signed audit events of a period, for an authority.
func (h *Handler) ExportAudit(ctx context.Context, req gen.ExportAuditRequestObject) (gen.ExportAuditResponseObject, error) {
	c, in := request.CallOf(ctx), req.Body
	c.Event.Reason, c.Event.Recipient = in.Reason, in.Recipient
	if c.Caller.Machine {
		return nil, request.FailDetail("people_only", personalExportDetail)
	}
	d, err := h.checkJournal(c, dossier.JournalDisclosure{
		From: in.Since, Until: in.Until, Entry: watchlist.EntryID(in.EntryId), Account: in.Account,
		Post: in.Post, By: c.Caller.ID, Recipient: in.Recipient, Reason: in.Reason,
	})
	if err != nil {
		return nil, err
	}
	file, err := request.RunJob(ctx, h.Scheduler, h.Node.Papers.Journal, d)
	if err != nil {
		return nil, err
	}
	if err := h.announceGaps(c, file); err != nil {
		return nil, err
	}
	return gen.ExportAudit200ApplicationoctetStreamResponse{Body: bytes.NewReader(file), ContentLength: int64(len(file))}, nil
}

// checkJournal checks what is asked of the logs, and notes it in the call's audit event. It returns the question with the period's
// end and the account's id filled in.
func (h *Handler) checkJournal(c *request.Call, d dossier.JournalDisclosure) (dossier.JournalDisclosure, error) {
	if now := h.Now(); d.Until.IsZero() || d.Until.After(now) {
		d.Until = now
	}
	switch span := d.Until.Sub(d.From); {
	case span <= 0:
		return d, request.FailField("invalid", "/since", "out_of_range", "it must lie before until, and before now")
	case span > maxJournal:
		return d, request.FailField("invalid", "/since", "out_of_range", "one request covers 92 days at most: ask for several")
	}
	var err error
	if d.Account, err = h.resolveAccount(d.Account); err != nil {
		return d, err
	}
	if d.Entry != "" {
		c.Event.Entries = []watchlist.EntryID{d.Entry}
	}
	c.Event.Subject = d.Account
	c.Event.Changes = []string{"since=" + d.From.UTC().Format(time.RFC3339), "until=" + d.Until.UTC().Format(time.RFC3339)}
	return d, nil
}

// actorID matches the ids of actors in the audit log: an account or a node, an API key, or a partner country.
var actorID = regexp.MustCompile(`^([0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|[0-9a-f]{16}|partner:[A-Z]{1,3})$`)

// resolveAccount returns the id of the account that a journal is about, or "" for any. An id passes, because its account may be
// deleted by now. An unknown login is refused: for a mistyped login, a court would get a signed statement that nobody did anything.
func (h *Handler) resolveAccount(given string) (string, error) {
	if given == "" {
		return "", nil
	}
	if id := h.findPostAccount(given); id != "" {
		return id, nil
	}
	login, err := account.ParseLogin(given)
	if err != nil || given != strings.ToLower(given) {
		login = given // Only the forms of accents and apostrophes are forgiven.
	}
	u, err := h.Node.Accounts.UserByLogin(login)
	switch {
	case err == nil:
		return string(u.ID), nil
	case !errors.Is(err, watchlist.ErrNotFound):
		return "", err
	case actorID.MatchString(given):
		return given, nil
	}
	return "", request.FailField("invalid", "/account", "unknown_value",
		"no account has this login; of one that is deleted, give the id that the audit log has")
}

// findPostAccount returns the id of an edge post's account that is given as POST/LOGIN or POST/ID, or "".
func (h *Handler) findPostAccount(account string) string {
	name, login := watchlist.SplitAccount(account)
	if name == "" {
		return ""
	}
	posts, _ := h.Node.Posts.Survey() // Without the posts the account is refused as unknown.
	for _, p := range posts {
		for _, a := range p.Accounts {
			isNamed := a.Login == login || a.ID == login
			if p.Name == name && isNamed {
				return name + "/" + a.ID
			}
		}
	}
	return ""
}
