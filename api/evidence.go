package api

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"vigie/api/auth"
	"vigie/api/gen"
	"vigie/watchlist"
	"vigie/watchlist/sharing"
)

// ExportDossier returns the signed dossier of a hit, for an authority.
func (s *service) ExportDossier(ctx context.Context, req gen.ExportDossierRequestObject) (gen.ExportDossierResponseObject, error) {
	c := callOf(ctx)
	c.event.Subject, c.event.Reason, c.event.Recipient = "adjudication:"+req.Adjudication, req.Body.Reason, req.Body.Recipient
	if c.caller.Machine {
		return nil, &apiError{code: "people_only", detail: "Whoever gives a file to an authority answers for it: sign in with an account."}
	}
	a, err := s.findLatest(ctx, req.Adjudication)
	if err != nil {
		return nil, err
	}
	if s.isAboutDocument(&a) {
		return nil, &apiError{code: "bad_transition", detail: aboutDocumentDetail}
	}
	if a.Status != watchlist.VerdictConfirmed && !req.Body.Unconfirmed {
		return nil, fail("not_confirmed")
	}
	v, err := s.visibilityOf(c)
	if err != nil {
		return nil, err
	}
	if e, err := s.deps.Entries.Entry(a.Encounter.Entry); err == nil {
		if err := v.require(c, e, sharing.All); err != nil { // the file has the entry as it stood
			return nil, err
		}
	} else if !v.seesAll() && c.caller.Authority != "" {
		return nil, err // whose it was is erased with it
	}
	c.event.Query, c.event.Entries = a.Encounter.Query, []watchlist.EntryID{a.Encounter.Entry}
	file, err := s.deps.Evidence.Dossier(ctx, Disclosure{Record: a, By: c.caller.ID, Recipient: req.Body.Recipient, Reason: req.Body.Reason})
	if err != nil {
		return nil, err
	}
	return gen.ExportDossier200ApplicationoctetStreamResponse{Body: bytes.NewReader(file), ContentLength: int64(len(file))}, nil
}

// maxJournal is the longest period that one file covers.
const maxJournal = 92 * 24 * time.Hour

// ExportAudit returns the signed audit events of a period, for an authority.
func (s *service) ExportAudit(ctx context.Context, req gen.ExportAuditRequestObject) (gen.ExportAuditResponseObject, error) {
	c, in := callOf(ctx), req.Body
	c.event.Reason, c.event.Recipient = in.Reason, in.Recipient
	if c.caller.Machine {
		return nil, &apiError{code: "people_only", detail: "Whoever gives a file to an authority answers for it: sign in with an account."}
	}
	now := s.opt.Now()
	if in.Until.IsZero() || in.Until.After(now) {
		in.Until = now
	}
	switch span := in.Until.Sub(in.Since); {
	case span <= 0:
		return nil, failField("invalid", "/since", "out_of_range", "it must lie before until, and before now")
	case span > maxJournal:
		return nil, failField("invalid", "/since", "out_of_range", "one file tells of 92 days at most: ask for several")
	}
	d := JournalDisclosure{From: in.Since, Until: in.Until, Entry: watchlist.EntryID(in.EntryId), Account: in.Account, Post: in.Post, By: c.caller.ID, Recipient: in.Recipient, Reason: in.Reason}
	var err error
	if d.Account, err = s.resolveAccount(in.Account); err != nil {
		return nil, err
	}
	if err := s.checkPost(in.Post); err != nil {
		return nil, err
	}
	if d.Entry != "" {
		c.event.Entries = []watchlist.EntryID{d.Entry}
	}
	c.event.Subject, c.event.Changes = d.Account, []string{"since=" + in.Since.UTC().Format(time.RFC3339), "until=" + in.Until.UTC().Format(time.RFC3339)}
	file, err := s.deps.Evidence.Journal(ctx, d)
	if err != nil {
		return nil, err
	}
	return gen.ExportAudit200ApplicationoctetStreamResponse{Body: bytes.NewReader(file), ContentLength: int64(len(file))}, nil
}

// actorID is the form of what the audit log calls whoever acted: an account or a node, an API
// key, a partner country.
var actorID = regexp.MustCompile(`^([0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|[0-9a-f]{16}|partner:[A-Z]{1,3})$`)

// resolveAccount returns the id of the account that a journal is about, or "" for any. An id passes, because its account may be
// deleted by now. An unknown login is refused: for a mistyped login, a court would get a signed statement that nobody did anything.
func (s *service) resolveAccount(account string) (string, error) {
	if account == "" {
		return "", nil
	}
	login, err := auth.ParseLogin(account)
	if err != nil || account != strings.ToLower(account) {
		login = account // Only the forms of accents and apostrophes are forgiven.
	}
	u, err := s.deps.Accounts.UserByLogin(login)
	switch {
	case err == nil:
		return string(u.ID), nil
	case !errors.Is(err, watchlist.ErrNotFound):
		return "", err
	case actorID.MatchString(account):
		return account, nil
	}
	return "", failField("invalid", "/account", "unknown_value", "no account has this login; of one that is deleted, give the id that the audit log has")
}

// checkPost refuses a post that differs only in spelling from one that accounts have, for the same reason as resolveAccount. A post
// that nobody has now passes, because it may be in the log.
func (s *service) checkPost(post string) error {
	if post == "" || post == s.opt.Post {
		return nil
	}
	users, err := s.deps.AccountList.Users()
	if err != nil {
		return err
	}
	keys, err := s.deps.AccountList.APIKeys()
	if err != nil {
		return err
	}
	known := []string{s.opt.Post}
	for i := range users {
		known = append(known, users[i].Post)
	}
	for i := range keys {
		known = append(known, keys[i].Post)
	}
	if slices.Contains(known, post) {
		return nil
	}
	stored, _ := auth.ParsePost(post) // The post of a node's configuration may be any text.
	if i := slices.IndexFunc(known, func(x string) bool { return strings.EqualFold(x, cmp.Or(stored, post)) }); i >= 0 {
		return failField("invalid", "/post", "unknown_value", "the post is written "+strconv.Quote(known[i]))
	}
	return nil
}

// Evidence makes signed archives for an authority. It asks the other nodes, and names those
// that can't be asked.
type Evidence interface {
	// Dossier is the file on a hit.
	Dossier(ctx context.Context, d Disclosure) ([]byte, error)
	// Journal is what was done in a time, by the audit logs of all nodes.
	Journal(ctx context.Context, d JournalDisclosure) ([]byte, error)
}

// JournalDisclosure says what is disclosed of the audit logs: From is included and Until is
// not; Entry, Account (an id) and Post narrow it down, "" is any.
type JournalDisclosure struct {
	From, Until           time.Time
	Entry                 watchlist.EntryID
	Account, Post         string
	By, Recipient, Reason string
}

// Disclosure says what is disclosed, by whom, to whom and why.
type Disclosure struct {
	Record                watchlist.Adjudication
	By, Recipient, Reason string
}
