package search

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"slices"
	"strconv"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/cluster"
	"vigie/cluster/registry"
	"vigie/models"
	"vigie/node/search"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// PolicyHandler serves calibrations, spelling families and search rules.
type PolicyHandler struct {
	*request.Env
}

// MaxCalibrationFile is what a blob takes, in bytes.
const MaxCalibrationFile = 4 << 20

// shippedReason is the reason of the decision that records what a cluster of an earlier release had in force before its first
// decision.
const shippedReason = "in force until now, as shipped with the release"

// GetCalibration returns the calibration in force, the one that this node uses, and all decisions.
func (h *PolicyHandler) GetCalibration(ctx context.Context, _ gen.GetCalibrationRequestObject) (gen.GetCalibrationResponseObject, error) {
	stamp := h.Node.Consensus.Stamp()
	request.CallOf(ctx).SetStamp(stamp)
	st := h.Node.Calibrations.Status()
	out := client.Calibration{
		Version: st.InForce, Recorded: len(st.History) > 0, Used: st.Used, State: client.CalibrationState(st.State), Shipped: st.Shipped,
		Report: calibrationOut(st.Report), History: wire.Map(st.All, decisionOut), Second: secondCalibrationOut(st.Second),
		Nodes: wire.Map(h.Node.Cluster.Status().Members, func(m cluster.MemberStatus) client.CalibrationNode {
			return client.CalibrationNode{Id: string(m.ID), Name: m.Name, Calibration: m.Calibration, Current: m.Calibration == st.InForce}
		}),
	}
	slices.Reverse(out.History)
	if st.State == search.Changing {
		out.Projected, out.ToProject = min(st.Done, st.Total), st.Total
	}
	return gen.GetCalibration200JSONResponse(out), nil
}

// AdoptCalibration decides on another calibration: it checks the file, brings it to a majority of the voters, and then proposes the
// decision.
func (h *PolicyHandler) AdoptCalibration(
	ctx context.Context, req gen.AdoptCalibrationRequestObject,
) (gen.AdoptCalibrationResponseObject, error) {
	c, in := request.CallOf(ctx), req.Body
	c.Event.Reason = in.Reason
	if len(in.File) > MaxCalibrationFile {
		return nil, request.FailField("invalid", "/file", "too_large", "a calibration file has at most 4 MiB")
	}
	if err := h.CatchUp(ctx); err != nil {
		return nil, err
	}
	then, err := h.Node.Calibrations.Inspect(in.File)
	if err != nil {
		return nil, err
	}
	sum := sha256.Sum256(in.File)
	// What the log would refuse is refused before anything is kept.
	d := watchlist.CalibrationDecision{
		Version: then.Version, Model: then.Model, File: watchlist.BlobID(hex.EncodeToString(sum[:])), Reason: in.Reason,
	}
	if errs := d.Validate(); len(errs) > 0 {
		return nil, errs
	}
	st := statusForModel(h.Node.Calibrations.Status(), then.Model)
	c.Event.Subject = then.Version
	c.Event.Changes = []string{"calibration=" + string(in.Previous) + "->" + then.Version}
	out := client.CalibrationChange{DryRun: in.DryRun, Templates: st.Templates, Now: calibrationOut(st.Report), Then: calibrationOut(then)}
	idem := request.Idempotency{Key: req.Params.IdempotencyKey, Request: calibrationTarget{sum, string(in.Previous), in.Reason}}
	if in.DryRun {
		c.Event.Changes = append(c.Event.Changes, "dry_run")
		return gen.AdoptCalibration200JSONResponse(out), h.checkAdoption(st, string(in.Previous), then.Version)
	}
	ifVersion := string(in.Previous)
	if len(st.History) == 0 {
		if err := h.checkAdoption(st, ifVersion, then.Version); err != nil {
			return nil, err
		}
		if then.Model == st.Report.Model && watchlist.IsComposite(then.Model) {
			ifVersion = "" // what a node's configuration names is no decision
		} else if err := h.recordShipped(ctx, idem, ifVersion); err != nil {
			return nil, err
		}
	}
	r, err := h.proposeAdoption(ctx, idem, in.File,
		command.CalibrationPut{Version: then.Version, Model: then.Model, IfVersion: ifVersion, Reason: in.Reason})
	if err != nil {
		return nil, err
	}
	out.Index, out.Replayed = int64(r.Index), r.Replayed
	return gen.AdoptCalibration200JSONResponse(out), nil
}

// calibrationTarget is what the idempotency of a decision remembers.
type calibrationTarget struct {
	File             [sha256.Size]byte
	Previous, Reason string
}

// checkAdoption returns the refusal that a decision would get now, or nil.
func (h *PolicyHandler) checkAdoption(st search.CalibrationStatus, previous, version string) error {
	switch {
	case st.InForce != previous:
		return request.Fail("calibration_conflict")
	case st.InForce == version:
		return failAlreadyInForce()
	}
	return nil
}

func failAlreadyInForce() *request.Error {
	return request.FailDetail("exists", "That calibration is in force already.")
}

// recordShipped records the calibration that was in force without a decision as the first decision, so that searches made under it
// can be replayed.
func (h *PolicyHandler) recordShipped(ctx context.Context, idem request.Idempotency, previous string) error {
	file, shipped := h.Node.Calibrations.Shipped()
	if shipped.Version != previous {
		return request.Fail("calibration_conflict")
	}
	_, err := h.proposeAdoption(ctx, idem.ForPart(1), file,
		command.CalibrationPut{Version: shipped.Version, Model: shipped.Model, Reason: shippedReason, Shipped: true})
	return err
}

// proposeAdoption brings a file to a majority of the voters and proposes the decision on it.
func (h *PolicyHandler) proposeAdoption(
	ctx context.Context, idem request.Idempotency, file []byte, put command.CalibrationPut,
) (command.Result, error) {
	wctx, cancel := h.WriteContext(ctx)
	defer cancel()
	var err error
	if put.File, err = h.Node.Blobs.Put(wctx, file); err != nil {
		return command.Result{}, err
	}
	r, err := h.Propose(ctx, idem, put)
	if refused, ok := errors.AsType[*request.Error](err); ok {
		switch refused.Code {
		case "revision_conflict":
			return r, request.Fail("calibration_conflict")
		case "exists":
			return r, failAlreadyInForce()
		}
	}
	return r, err
}

// secondCalibrationOut shows how the node stands to the calibration of both encoders.
func secondCalibrationOut(st *search.CalibrationStatus) client.SecondCalibration {
	if st == nil {
		return client.SecondCalibration{}
	}
	out := client.SecondCalibration{
		Version: st.InForce, Recorded: len(st.History) > 0, Used: st.Used,
		State: client.SecondCalibrationState(st.State), Configured: st.Shipped,
		Report: calibrationOut(st.Report),
	}
	if st.State == search.Changing {
		out.Projected, out.ToProject = min(st.Done, st.Total), st.Total
	}
	return out
}

func decisionOut(d watchlist.CalibrationDecision) client.CalibrationDecision {
	return client.CalibrationDecision{
		Number: int64(d.Number), Version: d.Version, Model: d.Model, File: string(d.File), Previous: d.Previous,
		By: d.By, At: wire.TimeAt(d.At), Index: int64(d.Index), Reason: d.Reason, Shipped: d.Shipped,
	}
}

func calibrationOut(r search.CalibrationReport) client.CalibrationReport {
	return client.CalibrationReport{
		Version: r.Version, Model: r.Model, Cohort: r.Point.Cohort, OperatingPoint: wire.PointOut(r.Point),
		Groups: wire.Map(r.Groups, func(g models.CohortGroup) client.CalibrationGroup {
			return client.CalibrationGroup{
				Name: g.Name, Weight: wire.Finite(g.Weight), Persons: g.Persons,
				Photos: g.Photos, MatedPairs: g.MatedPairs, ImpostorPairs: g.ImpostorPairs,
			}
		}),
		Folds: wire.Map(r.Folds, func(f models.FoldResult) client.CalibrationFold {
			return client.CalibrationFold{
				Fold: f.Fold, Group: f.Group, Persons: f.Persons, MatedPairs: f.MatedPairs, ImpostorPairs: f.ImpostorPairs,
				FnmrAtFmr1e3: wire.Finite(f.FNMR1e3), FnmrAtFmr1e4: wire.Finite(f.FNMR1e4),
				SharedFmr: wire.Finite(f.SharedFMR), SharedFnmr: wire.Finite(f.SharedFNMR),
			}
		}),
		Det: wire.Map(r.DET, func(c models.DETCurve) client.DetCurve {
			return client.DetCurve{
				Group: c.Group, Persons: c.Persons, MatedPairs: c.MatedPairs, ImpostorPairs: c.ImpostorPairs,
				Points: wire.Map(c.Points, func(p models.DETPoint) client.DetPoint {
					return client.DetPoint{Fmr: wire.Finite(p.FMR), Fnmr: wire.Finite(p.FNMR)}
				}),
			}
		}),
	}
}

// statusForModel returns the status of the calibration that one for the templates of a model would replace.
func statusForModel(st search.CalibrationStatus, model string) search.CalibrationStatus {
	if st.Second != nil && st.Second.Report.Model == model {
		return *st.Second
	}
	return st
}

// GetSearchRules returns what is in force, and every decision, the newest first.
func (h *PolicyHandler) GetSearchRules(context.Context, gen.GetSearchRulesRequestObject) (gen.GetSearchRulesResponseObject, error) {
	changes, err := registry.RuleChanges.List(h.Node.Registry)
	if err != nil {
		return nil, err
	}
	now := watchlist.RulesInForce(changes)
	out := gen.GetSearchRules200JSONResponse{
		TargetFpir: now.TargetFPIR, MinorsFpir: now.MinorsFPIR, FloorFpir: watchlist.FloorTargetFPIR,
		NodeFpir: now.Target(h.Node.Settings().Match.TargetFPIR), NodeSetting: h.Node.Settings().Match.TargetFPIR,
		History: wire.Map(changes, ruleChangeOut),
	}
	slices.Reverse(out.History)
	return out, nil
}

func ruleChangeOut(c watchlist.RuleChange) client.RuleChange {
	return client.RuleChange{
		Number: int64(c.Number), TargetFpir: c.Rules.TargetFPIR, MinorsFpir: c.Rules.MinorsFPIR, Reason: c.Reason,
		ProposedBy: c.ProposedBy, ProposedAt: wire.TimeAt(c.ProposedAt),
		Status: client.FamilyChangeStatus(c.Status), ReviewedBy: c.ReviewedBy, Review: c.Review,
		ReviewedAt: wire.OptionalTime(c.ReviewedAt),
	}
}

// ProposeSearchRules proposes other search rules.
func (h *PolicyHandler) ProposeSearchRules(
	ctx context.Context, req gen.ProposeSearchRulesRequestObject,
) (gen.ProposeSearchRulesResponseObject, error) {
	c, in := request.CallOf(ctx), req.Body
	number := func(x float64) string { return strconv.FormatFloat(x, 'g', -1, 64) }
	c.Event.Reason, c.Event.Changes = in.Reason, []string{"target_fpir=" + number(in.TargetFpir), "minors_fpir=" + number(in.MinorsFpir)}
	r, err := h.Propose(ctx, request.Idempotency{},
		command.RulesPropose{Rules: watchlist.SearchRules{TargetFPIR: in.TargetFpir, MinorsFPIR: in.MinorsFpir}, Reason: in.Reason})
	if err != nil {
		return nil, request.Explain(err, rulesRefusals)
	}
	change, err := h.readRuleChange(ctx, r)
	return gen.ProposeSearchRules200JSONResponse(change), err
}

// ReviewSearchRules decides on a proposal.
func (h *PolicyHandler) ReviewSearchRules(
	ctx context.Context, req gen.ReviewSearchRulesRequestObject,
) (gen.ReviewSearchRulesResponseObject, error) {
	c, in := request.CallOf(ctx), req.Body
	c.Event.Reason, c.Event.Changes = in.Reason, []string{"accept=" + strconv.FormatBool(in.Accept)}
	r, err := h.Propose(ctx, request.Idempotency{}, command.RulesReview{Number: uint64(req.Change), Accept: in.Accept, Reason: in.Reason})
	if err != nil {
		return nil, request.Explain(err, rulesRefusals)
	}
	change, err := h.readRuleChange(ctx, r)
	return gen.ReviewSearchRules200JSONResponse(change), err
}

// readRuleChange returns a decision as it is after a command.
func (h *PolicyHandler) readRuleChange(ctx context.Context, r command.Result) (client.RuleChange, error) {
	request.CallOf(ctx).Event.Subject = "search-rules:" + strconv.FormatUint(r.Change, 10)
	if request.CallOf(ctx).IsPreview {
		return client.RuleChange{}, nil
	}
	if err := h.Node.Consensus.WaitIndex(ctx, r.Index); err != nil {
		return client.RuleChange{}, err
	}
	changes, err := registry.RuleChanges.List(h.Node.Registry)
	if err == nil && (r.Change == 0 || r.Change > uint64(len(changes))) {
		err = watchlist.ErrNotFound
	}
	if err != nil {
		return client.RuleChange{}, err
	}
	return ruleChangeOut(changes[r.Change-1]), nil
}

// rulesRefusals explains the refusals of the state machine, by code. It is only read.
var rulesRefusals = map[string]string{
	"exists":         "These rules are in force already, or another proposal waits: decide on that first.",
	"people_only":    "Search rules are proposed and decided by administrators in person: sign in with an account.",
	"bad_transition": "It was decided on already.",
}
