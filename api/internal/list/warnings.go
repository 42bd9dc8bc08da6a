package list

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/plaintext"
	"vigie/watchlist/sheet"
)

const (
	// codeWords is the warning that a text speaks of somebody's ethnicity, religion, politics or health.
	codeWords = "sensitive_words"
	// codeLetters is the warning that a name's letters were changed on the way here.
	codeLetters = "letters_changed"
	// codeLikely is the warning that the person may be on the list already.
	codeLikely = "likely_duplicate"
	// likelyName is how alike two names are, 0 to 1, that make a person likely to be the same beside the same date of birth.
	likelyName = 0.9
)

// codeFaceUnlike is the warning that a photo does not look like the entry's others.
const codeFaceUnlike = "face_unlike_others"

// warnOfUnlikeFaces warns of each face that looks like none of the others, among those whose place about accepts. pointer gives a
// face's place in the request.
func (h *Editor) warnOfUnlikeFaces(
	faces []watchlist.Face, about func(place int) bool, pointer func(place int) string,
) (out []client.Warning) {
	if len(faces) < 2 {
		return nil
	}
	for _, i := range h.Node.Galleries.Apart(faces) {
		if about(i) {
			out = append(out, client.Warning{
				Pointer: pointer(i), Code: codeFaceUnlike,
				Detail: "this photo does not look like the entry's others: " +
					"make sure that it shows the same person; it is compared by itself",
			})
		}
	}
	return out
}

// warnOfFaces returns the warnings about an entry whose faces a request gives.
func (h *Editor) warnOfFaces(e *watchlist.Entry) []client.Warning {
	pointer := func(i int) string { return "/faces/" + strconv.Itoa(i) }
	out := h.warnOfUnlikeFaces(e.Faces, func(int) bool { return true }, pointer)
	for i, face := range e.Faces {
		out = append(out, warnOfLimitation(face, pointer(i))...)
	}
	return out
}

// warnOfAddedFace returns the warnings about a face that is added to others.
func (h *Editor) warnOfAddedFace(others []watchlist.Face, face watchlist.Face) []client.Warning {
	faces := slices.DeleteFunc(slices.Clone(others), func(f watchlist.Face) bool { return f.ID == face.ID })
	pointer := "/photo"
	if face.Photo == "" {
		pointer = "/template"
	}
	out := h.warnOfUnlikeFaces(append(faces, face), func(i int) bool { return i == len(faces) }, func(int) string { return pointer })
	return append(out, warnOfLimitation(face, pointer)...)
}

// warnOfWords returns the warnings about the texts of an entry that differ from the version before, which may be nil.
func warnOfWords(e, before *watchlist.Entry) (out []client.Warning) {
	if before == nil {
		before = &watchlist.Entry{}
	}
	look := func(pointer, text string) {
		for _, hit := range plaintext.FindSensitive(text) {
			out = append(out, client.Warning{
				Pointer: pointer, Code: codeWords,
				Detail: fmt.Sprintf("%q may speak of the person's %s: leave that out, unless the law allows it and the case needs it",
					hit.Words, hit.Kind),
			})
		}
	}
	for _, d := range watchlist.Details {
		if text := *d.Of(e); text != *d.Of(before) && d.Limit > watchlist.MaxShort {
			look("/"+d.Key, text)
		}
	}
	if e.WithdrawnReason != before.WithdrawnReason {
		look("/reason", e.WithdrawnReason)
	}
	for i, n := range e.Names {
		if sheet.Misread(n.Full) && !slices.Contains(before.Names, n) {
			out = append(out, client.Warning{
				Pointer: "/names/" + strconv.Itoa(i) + "/full", Code: codeLetters,
				Detail: "a program has changed letters of this name by a wrong encoding: write it as its source has it",
			})
		}
	}
	for i, c := range e.Caveats {
		if !slices.Contains(before.Caveats, c) {
			look("/caveats/"+strconv.Itoa(i), c)
		}
	}
	return out
}

// warnOfPerson warns of the owner's entries with nearly the same name and the same date of birth as a new entry. It is only advice,
// so it returns nothing if names can't be searched.
func (h *Editor) warnOfPerson(ctx context.Context, e *watchlist.Entry) (out []client.Warning) {
	full := func(b watchlist.Birth) bool { return b.From.Day != 0 && b.To.IsZero() }
	if len(e.Names) == 0 || !slices.ContainsFunc(e.Births, full) {
		return nil
	}
	hits, _, err := h.Node.Names.Alike(ctx, e.Names[:1], likelyName)
	if err != nil {
		return nil
	}
	shared := func(b watchlist.Birth) bool {
		return full(b) && slices.ContainsFunc(e.Births, func(x watchlist.Birth) bool { return full(x) && x.From == b.From })
	}
	now := h.Now().UnixMilli()
	for _, hit := range hits {
		if hit.Entry == e.ID {
			continue
		}
		o, err := h.Node.Registry.Entry(hit.Entry)
		if err != nil || !h.Access.SameOwner(o.Origin, e.Origin) || o.Ended(now) || e.DistinctFrom(o) ||
			o.PersonID() == e.PersonID() || !slices.ContainsFunc(o.Births, shared) {
			continue
		}
		request.CallOf(ctx).RecordDisclosed(o.ID)
		out = append(out, client.Warning{
			Pointer: "/names/0/full", Code: codeLikely,
			Detail: fmt.Sprintf("entry %s has a name like this and the same date of birth: "+
				"if that is the same person, link them with 'vigie entry link', or merge them if they are one warrant", o.ID),
		})
	}
	return out
}

// codeIndistinct is the warning that an entry's person could pass with a new passport and no question.
const codeIndistinct = "indistinct"

// additionWords has the words for the codes of ToAdd. It is only read.
var additionWords = map[string]string{
	watchlist.SettleBirthOfListed:   "the full date of birth",
	watchlist.SettlePhotoOfListed:   "a photo",
	watchlist.SettleParentsOfListed: "the parents' names",
}

// warnOfIndistinct warns of an entry whose person could pass with a new passport, and says what to add.
func (h *Editor) warnOfIndistinct(e *watchlist.Entry) []client.Warning {
	if e.Ended(h.Now().UnixMilli()) || e.AlertsAnyway() {
		return nil
	}
	words := wire.Map(h.Node.Matcher.ToAdd(e), func(m watchlist.Settle) string { return additionWords[m.Code] })
	if words = slices.DeleteFunc(words, func(w string) bool { return w == "" }); len(words) == 0 {
		return nil
	}
	last := len(words) - 1
	add := words[last]
	if last > 0 {
		add = strings.Join(words[:last], ", ") + " or " + add
	}
	return []client.Warning{{
		Pointer: "/names", Code: codeIndistinct,
		Detail: "too many travellers fit this entry, so it may raise no lead for a person with a new passport: add " + add,
	}}
}

var overrideSteps = map[client.AlertOverrideInputStep]watchlist.OverrideStep{
	client.AlertOverrideInputStepPropose:  watchlist.OverridePropose,
	client.AlertOverrideInputStepApprove:  watchlist.OverrideApprove,
	client.AlertOverrideInputStepWithdraw: watchlist.OverrideWithdraw,
}

// DecideAlertOverride proposes, approves or withdraws that an entry alerts on its name anyway.
func (h *Editor) DecideAlertOverride(
	ctx context.Context, req gen.DecideAlertOverrideRequestObject,
) (gen.DecideAlertOverrideResponseObject, error) {
	c, in := request.CallOf(ctx), req.Body
	c.Event.Reason, c.Event.Changes = in.Reason, []string{"alert_override=" + string(in.Step)}
	idem := newConditionalIdempotency(req.Params.IdempotencyKey, req.Entry, req.Params.IfMatch, in)
	withdraws := in.Step == client.AlertOverrideInputStepWithdraw
	e, err := h.loadEntry(ctx, req.Entry, req.Params.IfMatch, !withdraws, idem.Key != "")
	if err != nil {
		return nil, err
	}
	put := command.AlertOverridePut{Entry: e.ID, IfRevision: e.Revision, Step: overrideSteps[in.Step], Reason: in.Reason}
	if !withdraws {
		if put.NameAlerts, err = h.estimateNameAlerts(ctx, e.ID, in.Reason); err != nil {
			return nil, err
		}
		c.Event.Changes = append(c.Event.Changes, "name_alerts_per_day="+strconv.FormatFloat(put.NameAlerts, 'g', 3, 64))
	}
	r, err := h.Propose(ctx, idem, put)
	if err != nil {
		return nil, request.Explain(err, overrideRefusals)
	}
	c.Headers["ETag"] = request.FormatETag(r.Revision)
	out := gen.EntryWrittenJSONResponse{Id: req.Entry, Revision: int64(r.Revision), Index: int64(r.Index), Replayed: r.Replayed}
	return gen.DecideAlertOverride200JSONResponse{EntryWrittenJSONResponse: out}, nil
}

// estimateNameAlerts returns the false alerts a day that an override of the entry is expected to raise, at the traffic that the node
// is configured with.
func (h *Editor) estimateNameAlerts(ctx context.Context, id watchlist.EntryID, reason string) (float64, error) {
	var impact *watchlist.Impact
	q := watchlist.ImpactQuery{Entry: id, Purpose: watchlist.PurposeInvestigation, Reason: reason}
	search := func() (err error) {
		impact, err = h.Node.Matcher.Impact(ctx, q)
		return err
	}
	if err := h.Scheduler.Run(ctx, request.LongJobs, search); err != nil {
		return 0, err
	}
	return wire.Finite(impact.NameAlerts), nil
}

// overrideRefusals explains the refusals of the state machine, by code. It is only read.
var overrideRefusals = map[string]string{
	"exists":         "The entry raises leads on its name alone already, or a proposal waits: approve or withdraw that first.",
	"people_only":    "Administrators decide in person that an entry raises leads on its name alone: sign in with an account.",
	"same_person":    "Whoever proposed that the entry raises leads on its name alone can't approve it: ask another administrator.",
	"bad_transition": "The entry is withdrawn, or nothing is proposed for it. A change of its names ends a proposal: propose it again.",
}

// warnOfEndedOverride warns that a change ends the entry's alert override.
func warnOfEndedOverride(e, before *watchlist.Entry) []client.Warning {
	if before.AlertOverride == nil || e.AlertOverride != nil {
		return nil
	}
	return []client.Warning{{
		Pointer: "/names", Code: "alert_override_ended",
		Detail: "the names changed, which ends the decision or proposal that the entry raises leads on its name alone: propose it " +
			"again if it is still needed",
	}}
}

// warnOfEnd warns of an entry or report whose end, in Unix milliseconds, has passed when it is written.
func warnOfEnd(env *request.Env, pointer string, end int64) []client.Warning {
	switch {
	case end <= env.Now().UnixMilli():
		return []client.Warning{{
			Pointer: pointer, Code: "already_ended",
			Detail: "the end date has already passed, so no search finds this: correct the date, or check the node's clock",
		}}
	case env.Node.Cluster.Clock.ClockDoubt().MayHaveEnded(end):
		return []client.Warning{{
			Pointer: pointer, Code: "may_have_expired",
			Detail: "the end date has passed by the node's clock, which is in doubt: check the date and the clock",
		}}
	}
	return nil
}

// warnOfMisses warns of what may keep a search from finding an entry's person.
func (h *Editor) warnOfMisses(e *watchlist.Entry) []client.Warning {
	if e.Status == watchlist.StatusWithdrawn {
		return nil
	}
	return slices.Concat(warnOfEnd(h.Env, "/expires_at", e.ExpiresAt), h.warnOfIndistinct(e), warnOfMinor(e, h.Now().UnixMilli()))
}

func warnOfMinor(e *watchlist.Entry, now int64) []client.Warning {
	if !e.Minor(now) {
		return nil
	}
	const detail = "this person is a minor, so leads go to the second line alone: check the date of birth, and that a child may be listed"
	return []client.Warning{{Pointer: "/births", Code: "minor", Detail: detail}}
}
