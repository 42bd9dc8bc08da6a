package search

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strconv"
	"strings"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/names"
)

// ListNameFamilies shows the table in force on this node.
func (h *PolicyHandler) ListNameFamilies(
	ctx context.Context, req gen.ListNameFamiliesRequestObject,
) (gen.ListNameFamiliesResponseObject, error) {
	p := req.Params
	if err := h.PrepareRead(ctx, p.Consistency != request.LocalRead, p.MinIndex); err != nil {
		return nil, err
	}
	changes, err := registry.FamilyChanges.List(h.Node.Registry)
	if err != nil {
		return nil, err
	}
	table := names.InForce(changes)
	found := table.Families()
	if p.Spelling != "" {
		found = table.FamiliesOf(p.Spelling)
	}
	return gen.ListNameFamilies200JSONResponse{
		Version: table.Version(), Revision: int64(watchlist.FamilyVersion(changes)), Items: wire.Map(found, familyOut),
	}, nil
}

// ListFamilyChanges lists the changes, the newest first.
func (h *PolicyHandler) ListFamilyChanges(
	ctx context.Context, req gen.ListFamilyChangesRequestObject,
) (gen.ListFamilyChangesResponseObject, error) {
	p := req.Params
	cur, err := request.ParseCursor(p.Cursor, "families", string(p.Status))
	if err != nil {
		return nil, err
	}
	before := ^uint64(0)
	if cur.After != "" {
		if before, err = strconv.ParseUint(cur.After, 10, 64); err != nil {
			return nil, request.Fail("cursor_invalid")
		}
	}
	if err := h.PrepareRead(ctx, p.Consistency != request.LocalRead, p.MinIndex); err != nil {
		return nil, err
	}
	changes, err := registry.FamilyChanges.List(h.Node.Registry)
	if err != nil {
		return nil, err
	}
	limit := cmp.Or(p.Limit, request.DefaultPage)
	out := gen.ListFamilyChanges200JSONResponse{Items: []client.FamilyChange{}}
	for _, c := range slices.Backward(changes) {
		if c.Number >= before || p.Status != "" && c.Status != watchlist.FamilyStatus(p.Status) {
			continue
		}
		if len(out.Items) == limit {
			out.Next = cur.Next(strconv.FormatInt(out.Items[limit-1].Number, 10))
			break
		}
		out.Items = append(out.Items, familyChangeOut(&c))
	}
	return out, nil
}

// GetFamilyChange reads one change, with what it would do while it waits.
func (h *PolicyHandler) GetFamilyChange(
	ctx context.Context, req gen.GetFamilyChangeRequestObject,
) (gen.GetFamilyChangeResponseObject, error) {
	if err := h.PrepareRead(ctx, req.Params.Consistency != request.LocalRead, req.Params.MinIndex); err != nil {
		return nil, err
	}
	changes, c, err := h.findFamilyChange(req.Change)
	if err != nil {
		return nil, err
	}
	out := client.FamilyChangeDetail{Change: familyChangeOut(&c)}
	if c.Status == watchlist.FamilyProposed {
		preview, err := h.previewFamilies(ctx, changes, &c)
		if err != nil {
			return nil, err
		}
		out.Preview = preview
	}
	return gen.GetFamilyChange200JSONResponse(out), nil
}

// findFamilyChange returns all changes and the one with a number.
func (h *PolicyHandler) findFamilyChange(number int64) ([]watchlist.FamilyChange, watchlist.FamilyChange, error) {
	changes, err := registry.FamilyChanges.List(h.Node.Registry)
	if err != nil {
		return nil, watchlist.FamilyChange{}, err
	}
	if number < 1 || number > int64(len(changes)) {
		return nil, watchlist.FamilyChange{}, request.Fail("not_found")
	}
	return changes, changes[number-1], nil
}

// ProposeFamilyChange checks a change against the table in force and proposes it.
func (h *PolicyHandler) ProposeFamilyChange(
	ctx context.Context, req gen.ProposeFamilyChangeRequestObject,
) (gen.ProposeFamilyChangeResponseObject, error) {
	c, in := request.CallOf(ctx), req.Body
	c.Event.Reason = in.Justification
	if c.Caller.Machine && !in.DryRun {
		return nil, failFamily("people_only")
	}
	if err := h.PrepareRead(ctx, true, 0); err != nil {
		return nil, err
	}
	changes, err := registry.FamilyChanges.List(h.Node.Registry)
	if err != nil {
		return nil, err
	}
	table := names.InForce(changes)
	change, err := familyChangeIn(in, table, changes)
	if err != nil {
		return nil, err
	}
	c.Event.Changes = []string{"kind=" + string(change.Kind), "spellings=" + strconv.Itoa(len(change.Spellings))}
	out := client.FamilyProposal{DryRun: in.DryRun}
	if out.Preview, err = h.previewFamilies(ctx, changes, &change); err != nil {
		return nil, err
	}
	if in.DryRun {
		c.Event.Changes = append(c.Event.Changes, "dry_run")
		return gen.ProposeFamilyChange200JSONResponse(out), nil
	}
	if err := checkSharedSpellings(table, &change); err != nil {
		return nil, err
	}
	idem := request.NewIdempotency(req.Params.IdempotencyKey, "", in)
	r, err := h.Propose(ctx, idem, command.FamilyPropose{Change: change, IfVersion: watchlist.FamilyVersion(changes)})
	if err != nil {
		return nil, explainFamilyRefusal(err)
	}
	c.Event.Subject = "family-change:" + strconv.FormatUint(r.Change, 10)
	out.Number, out.Index, out.Replayed = int64(r.Change), int64(r.Index), r.Replayed
	return gen.ProposeFamilyChange200JSONResponse(out), nil
}

// ReviewFamilyChange decides on a proposed change.
func (h *PolicyHandler) ReviewFamilyChange(
	ctx context.Context, req gen.ReviewFamilyChangeRequestObject,
) (gen.ReviewFamilyChangeResponseObject, error) {
	c, in := request.CallOf(ctx), req.Body
	c.Event.Reason, c.Event.Subject = in.Reason, "family-change:"+strconv.FormatInt(req.Change, 10)
	if c.Caller.Machine {
		return nil, failFamily("people_only")
	}
	if err := h.CatchUp(ctx); err != nil {
		return nil, err
	}
	changes, change, err := h.findFamilyChange(req.Change)
	if err != nil {
		return nil, err
	}
	table := names.InForce(changes)
	if in.Accept && change.Status == watchlist.FamilyProposed && change.ProposedBy != c.Caller.ID {
		// Another change may have taken a spelling meanwhile.
		if err := checkSharedSpellings(table, &change); err != nil {
			return nil, err
		}
	}
	idem := request.NewIdempotency(req.Params.IdempotencyKey, strconv.FormatInt(req.Change, 10), in)
	r, err := h.Propose(ctx, idem,
		command.FamilyReview{Number: uint64(req.Change), Accept: in.Accept, Reason: in.Reason, IfVersion: uint64(in.Revision)})
	if err != nil {
		return nil, explainFamilyRefusal(err)
	}
	out := client.FamilyReviewed{
		Number: req.Change, Status: client.FamilyChangeStatus(watchlist.FamilyRefused),
		Version: names.VersionOf(r.Revision), Revision: int64(r.Revision),
		Index: int64(r.Index), Replayed: r.Replayed,
	}
	c.Event.Changes = []string{"refused"}
	if in.Accept {
		out.Status = client.FamilyChangeStatus(watchlist.FamilyAccepted)
		c.Event.Changes = []string{"accepted", "names=" + names.VersionOf(r.Revision-1) + "->" + out.Version}
	}
	return gen.ReviewFamilyChange200JSONResponse(out), nil
}

// failFamily returns a refusal with advice in three languages.
func failFamily(code string) *request.Error {
	e := request.Fail(code)
	if a, ok := watchlist.FamilyAdvice(code); ok {
		e.Advice = wire.AdviceOut(a)
	}
	if code == "people_only" {
		e.Detail = "A change to the spelling families is proposed and decided by people: sign in with an account."
	}
	return e
}

// explainFamilyRefusal explains a refusal of the state machine.
func explainFamilyRefusal(err error) error {
	refused, ok := errors.AsType[*request.Error](err)
	if !ok {
		return err
	}
	switch refused.Code {
	case "people_only", "same_person":
		return failFamily(refused.Code)
	case "revision_conflict":
		e := failFamily("families_conflict")
		e.Revision = refused.Revision
		return e
	case "bad_transition":
		refused.Detail = "The change was decided on already."
	}
	return refused
}

// checkSharedSpellings refuses a change whose spellings belong to other families, unless it says that this is meant.
func checkSharedSpellings(table *names.Table, c *watchlist.FamilyChange) error {
	var errs []client.FieldProblem
	for _, sh := range table.Shares(c) {
		if len(sh.Families) == 0 || c.AllowShared {
			continue
		}
		errs = append(errs, client.FieldProblem{
			Pointer: "/spellings/" + strconv.Itoa(sh.Place), Code: "in_other_family",
			Detail: "belongs already to " + strings.Join(wire.Map(sh.Families, familyID), ", "),
		})
	}
	if len(errs) == 0 {
		return nil
	}
	e := failFamily("family_conflict")
	e.Fields = errs
	return e
}

// previewFamilies says what a change would do to this node's list.
func (h *PolicyHandler) previewFamilies(
	ctx context.Context, changes []watchlist.FamilyChange, c *watchlist.FamilyChange,
) (client.FamilyPreview, error) {
	now, then := names.InForce(changes), names.With(changes, *c)
	made := c // the change whose spellings come or go
	if c.Kind == watchlist.FamilyWithdraw {
		made = &changes[c.Change-1]
	}
	concerned, out := slices.Clone(made.Spellings), client.FamilyPreview{}
	if f := now.Target(made); f != nil {
		out.Family = familyID(f)
		concerned = watchlist.AppendMissing(concerned, f.Forms...)
	}
	impact, err := h.Node.Names.Preview(ctx, now, then, concerned)
	if err != nil {
		return out, err
	}
	out.Version, out.Revision, out.Then = now.Version(), int64(watchlist.FamilyVersion(changes)), then.Version()
	out.Entries, out.Bearers, out.Linked, out.Nearer = impact.Entries, impact.Bearers, impact.Linked, impact.Nearer
	out.Parted = impact.Parted
	out.Notice = wire.AdviceOut(impact.Notice())
	out.Spellings = wire.Map(impact.Spellings, func(b watchlist.SpellingBearers) client.SpellingBearers {
		return client.SpellingBearers{Spelling: b.Spelling, Entries: b.Entries, New: slices.Contains(made.Spellings, b.Spelling)}
	})
	out.Shared = []client.SharedSpelling{}
	if c.Kind != watchlist.FamilyWithdraw {
		for _, sh := range now.Shares(c) {
			if len(sh.Families) > 0 {
				out.Shared = append(out.Shared,
					client.SharedSpelling{Spelling: c.Spellings[sh.Place], Families: wire.Map(sh.Families, familyID)})
			}
		}
	}
	return out, nil
}

// changePrefix begins the id of a family that a change added.
const changePrefix = "change/"

// familyID names a family: by part and first spelling when it is of the release, else by the change that added it.
func familyID(f *names.Family) string {
	first, change := f.Reference()
	if change != 0 {
		return changePrefix + strconv.FormatUint(change, 10)
	}
	return f.Kind + "/" + first
}

func familyOut(f *names.Family) client.NameFamily {
	out := client.NameFamily{
		Id: familyID(f), Part: client.FamilyPart(f.Kind), Provenance: f.Provenance, Frequency: f.Frequency, Change: int64(f.Change),
	}
	for i, form := range f.Forms {
		by := f.Change
		if added, ok := f.Added[i]; ok {
			by = added
		}
		out.Spellings = append(out.Spellings, client.FamilySpelling{Spelling: form, Change: int64(by)})
	}
	return out
}

func familyChangeOut(c *watchlist.FamilyChange) client.FamilyChange {
	out := client.FamilyChange{
		Number: int64(c.Number), Kind: client.FamilyChangeKind(c.Kind), Part: c.Part, Spellings: c.Spellings, PerMillion: int(c.PerMillion),
		AllowShared: c.AllowShared, Source: c.Source, Justification: c.Justification,
		Status: client.FamilyChangeStatus(c.Status), InForce: c.InForce(),
		ProposedBy: c.ProposedBy, ProposedAt: wire.TimeAt(c.ProposedAt), ProposedIndex: int64(c.ProposedIndex),
		Reason: c.Reason, ReviewedBy: c.ReviewedBy, ReviewedIndex: int64(c.ReviewedIndex),
		Revision: int64(c.Version), WithdrawnBy: int64(c.WithdrawnBy),
	}
	out.ReviewedAt = wire.OptionalTime(c.ReviewedAt)
	switch {
	case c.Kind == watchlist.FamilyWithdraw:
		out.Change = int64(c.Change)
	case c.Change != 0:
		out.Family = changePrefix + strconv.FormatUint(c.Change, 10)
	case c.Family != "":
		out.Family = c.Part + "/" + c.Family
	}
	return out
}

// familyChangeIn makes the change that a client asks for, checked against the table in force.
func familyChangeIn(in *client.FamilyChangeInput, table *names.Table, changes []watchlist.FamilyChange) (watchlist.FamilyChange, error) {
	c := watchlist.FamilyChange{
		Kind: watchlist.FamilyChangeKind(in.Kind), Part: string(in.Part), PerMillion: uint32(in.PerMillion), AllowShared: in.AllowShared,
		Source: strings.TrimSpace(in.Source), Justification: strings.TrimSpace(in.Justification),
	}
	c.Spellings = watchlist.Map(in.Spellings, strings.TrimSpace)
	var errs watchlist.ValidationError
	add := func(pointer, code, detail string) {
		errs = append(errs, watchlist.FieldError{Pointer: pointer, Code: code, Detail: detail})
	}
	switch {
	case in.Change != 0 && c.Kind != watchlist.FamilyWithdraw:
		add("/change", "not_allowed", "only a withdrawal names a change; a family is named by family")
	case in.Change > int64(len(changes)):
		add("/change", "unknown_value", "there is no change of that number")
	case c.Kind == watchlist.FamilyWithdraw:
		c.Change = uint64(in.Change)
		if in.Change != 0 && !changes[in.Change-1].InForce() {
			add("/change", "not_in_force", "that change is not in force")
		}
	}
	switch {
	case c.Kind == watchlist.FamilyExtend && in.Family == "":
		add("/family", "required", "name the family that the spellings join, by its id or by a spelling")
	case c.Kind == watchlist.FamilyExtend:
		findFamily(in.Family, table, &c, add)
	case in.Family != "":
		add("/family", "not_allowed", "only spellings that join a family name it: the kind is extend")
	}
	if len(errs) == 0 {
		errs = c.Validate()
	}
	if len(errs) == 0 {
		checkSpellings(table, &c, add)
	}
	if len(errs) > 0 {
		return c, errs
	}
	return c, nil
}

// findFamily sets the family that an id or a spelling names.
func findFamily(name string, table *names.Table, c *watchlist.FamilyChange, add func(pointer, code, detail string)) {
	found := table.FamiliesOf(name)
	for _, f := range table.Families() {
		if familyID(f) == name {
			found = []*names.Family{f}
			break
		}
	}
	switch {
	case len(found) == 0:
		add("/family", "unknown_value", "no family has that id or spelling")
	case len(found) > 1:
		add("/family", "ambiguous",
			"several families have that spelling, name one by its id: "+strings.Join(wire.Map(found, familyID), ", "))
	case c.Part != "" && c.Part != found[0].Kind:
		add("/part", "conflict", "that family is of the other kind")
	default:
		c.Part = found[0].Kind
		c.Family, c.Change = found[0].Reference()
	}
}

// checkSpellings refuses spellings that the table can't use or has already.
func checkSpellings(table *names.Table, c *watchlist.FamilyChange, add func(pointer, code, detail string)) {
	for i, sp := range c.Spellings {
		pointer := "/spellings/" + strconv.Itoa(i)
		if err := names.CheckSpelling(sp); err != nil {
			add(pointer, "not_a_word", err.Error())
			continue
		}
		for _, earlier := range c.Spellings[:i] {
			if names.SameWord(sp, earlier) {
				add(pointer, "duplicate", "compared as one word with a spelling before it: case and accents are folded away")
				break
			}
		}
	}
	for _, sh := range table.Shares(c) {
		if sh.Joins {
			add("/spellings/"+strconv.Itoa(sh.Place), "already_listed", "the family has this spelling already")
		}
	}
}
