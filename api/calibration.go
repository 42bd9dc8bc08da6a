package api

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"slices"

	"vigie/api/gen"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// maxCalibrationFile is what a blob takes, in bytes.
const maxCalibrationFile = 4 << 20

// shippedReason is the reason of the decision that records what a cluster of an
// earlier release had in force before its first decision.
const shippedReason = "in force until now, as shipped with the release"

// GetCalibration tells what is in force, what this node uses, and who decided
// what.
func (s *service) GetCalibration(ctx context.Context, _ gen.GetCalibrationRequestObject) (gen.GetCalibrationResponseObject, error) {
	stamp := s.deps.Consistency.Stamp()
	callOf(ctx).setStamp(stamp)
	st := s.deps.Calibrations.Status()
	out := gen.Calibration{
		Version: st.InForce, Recorded: len(st.History) > 0, Used: st.Used, State: gen.CalibrationState(st.State), Shipped: st.Shipped,
		Report: calibrationOut(st.Report), History: mapAll(st.All, decisionOut), Second: secondCalibrationOut(st.Second),
		Nodes: mapAll(s.deps.Cluster.Status().Members, func(m MemberStatus) gen.CalibrationNode {
			return gen.CalibrationNode{Id: string(m.ID), Name: m.Name, Calibration: m.Calibration, Current: m.Calibration == st.InForce}
		}),
	}
	slices.Reverse(out.History)
	if st.State == "changing" {
		out.Projected, out.ToProject = st.Projected, st.ToProject
	}
	return gen.GetCalibration200JSONResponse(out), nil
}

// AdoptCalibration decides on another calibration: it checks the file, brings it
// to a majority of the voters, and then proposes the decision.
func (s *service) AdoptCalibration(ctx context.Context, req gen.AdoptCalibrationRequestObject) (gen.AdoptCalibrationResponseObject, error) {
	c, in := callOf(ctx), req.Body
	c.event.Reason = in.Reason
	if len(in.File) > maxCalibrationFile {
		return nil, failField("invalid", "/file", "too_large", "a calibration file has at most 4 MiB")
	}
	if err := s.catchUp(ctx); err != nil {
		return nil, err
	}
	then, err := s.deps.Calibrations.Inspect(in.File)
	if err != nil {
		return nil, err
	}
	sum := sha256.Sum256(in.File)
	// What the log would refuse is refused before anything is kept.
	d := watchlist.CalibrationDecision{Version: then.Version, Model: then.Model, File: watchlist.BlobID(hex.EncodeToString(sum[:])), Reason: in.Reason}
	if errs := d.Validate(); len(errs) > 0 {
		return nil, errs
	}
	st := statusForModel(s.deps.Calibrations.Status(), then.Model)
	c.event.Subject = then.Version
	c.event.Changes = []string{"calibration=" + string(in.Previous) + "->" + then.Version}
	out := gen.CalibrationChange{DryRun: in.DryRun, Templates: st.Templates, Now: calibrationOut(st.Report), Then: calibrationOut(then)}
	idem := idempotency{key: req.Params.IdempotencyKey, request: calibrationTarget{sum, string(in.Previous), in.Reason}}
	if in.DryRun {
		c.event.Changes = append(c.event.Changes, "dry_run")
		return gen.AdoptCalibration200JSONResponse(out), s.checkAdoption(st, string(in.Previous), then.Version)
	}
	ifVersion := string(in.Previous)
	if len(st.History) == 0 {
		if err := s.checkAdoption(st, ifVersion, then.Version); err != nil {
			return nil, err
		}
		if then.Model == st.Report.Model && watchlist.IsComposite(then.Model) {
			ifVersion = "" // what a node's configuration names is no decision
		} else if err := s.recordShipped(ctx, idem, ifVersion); err != nil {
			return nil, err
		}
	}
	r, err := s.proposeAdoption(ctx, idem, in.File, command.CalibrationPut{Version: then.Version, Model: then.Model, IfVersion: ifVersion, Reason: in.Reason})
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
func (s *service) checkAdoption(st CalibrationStatus, previous, version string) error {
	switch {
	case st.InForce != previous:
		return fail("calibration_conflict")
	case st.InForce == version:
		return failAlreadyInForce()
	}
	return nil
}

func failAlreadyInForce() *apiError {
	return &apiError{code: "exists", detail: "That calibration is in force already."}
}

// recordShipped records the calibration that was in force without a decision as the first decision, so that searches made under it
// can be replayed.
func (s *service) recordShipped(ctx context.Context, idem idempotency, previous string) error {
	file, shipped := s.deps.Calibrations.Shipped()
	if shipped.Version != previous {
		return fail("calibration_conflict")
	}
	_, err := s.proposeAdoption(ctx, idem.forPart(1), file, command.CalibrationPut{Version: shipped.Version, Model: shipped.Model, Reason: shippedReason, Shipped: true})
	return err
}

// proposeAdoption brings a file to a majority of the voters and proposes the decision on it.
func (s *service) proposeAdoption(ctx context.Context, idem idempotency, file []byte, put command.CalibrationPut) (command.Result, error) {
	wctx, cancel := s.writeContext(ctx)
	defer cancel()
	var err error
	if put.File, err = s.deps.Blobs.Put(wctx, file); err != nil {
		return command.Result{}, err
	}
	r, err := s.propose(ctx, idem, put)
	if refused, ok := errors.AsType[*apiError](err); ok {
		switch refused.code {
		case "revision_conflict":
			return r, fail("calibration_conflict")
		case "exists":
			return r, failAlreadyInForce()
		}
	}
	return r, err
}

// secondCalibrationOut shows how the node stands to the calibration of both encoders.
func secondCalibrationOut(st *CalibrationStatus) gen.SecondCalibration {
	if st == nil {
		return gen.SecondCalibration{}
	}
	out := gen.SecondCalibration{
		Version: st.InForce, Recorded: len(st.History) > 0, Used: st.Used, State: gen.SecondCalibrationState(st.State), Configured: st.Shipped,
		Report: calibrationOut(st.Report),
	}
	if st.State == "changing" {
		out.Projected, out.ToProject = st.Projected, st.ToProject
	}
	return out
}

func decisionOut(d watchlist.CalibrationDecision) gen.CalibrationDecision {
	return gen.CalibrationDecision{
		Number: int64(d.Number), Version: d.Version, Model: d.Model, File: string(d.File), Previous: d.Previous,
		By: d.By, At: timeAt(d.At), Index: int64(d.Index), Reason: d.Reason, Shipped: d.Shipped,
	}
}

func calibrationOut(r CalibrationReport) gen.CalibrationReport {
	return gen.CalibrationReport{
		Version: r.Version, Model: r.Model, Cohort: r.Point.Cohort, OperatingPoint: pointOut(r.Point),
		Groups: mapAll(r.Groups, func(g CalibrationGroup) gen.CalibrationGroup {
			return gen.CalibrationGroup{Name: g.Name, Weight: finite(g.Weight), Persons: g.Persons, Photos: g.Photos, MatedPairs: g.MatedPairs, ImpostorPairs: g.ImpostorPairs}
		}),
		Folds: mapAll(r.Folds, func(f CalibrationFold) gen.CalibrationFold {
			return gen.CalibrationFold{
				Fold: f.Fold, Group: f.Group, Persons: f.Persons, MatedPairs: f.MatedPairs, ImpostorPairs: f.ImpostorPairs,
				FnmrAtFmr1e3: finite(f.FNMR1e3), FnmrAtFmr1e4: finite(f.FNMR1e4), SharedFmr: finite(f.SharedFMR), SharedFnmr: finite(f.SharedFNMR),
			}
		}),
		Det: mapAll(r.DET, func(c DETCurve) gen.DetCurve {
			return gen.DetCurve{
				Group: c.Group, Persons: c.Persons, MatedPairs: c.MatedPairs, ImpostorPairs: c.ImpostorPairs,
				Points: mapAll(c.Points, func(p [2]float64) gen.DetPoint { return gen.DetPoint{Fmr: finite(p[0]), Fnmr: finite(p[1])} }),
			}
		}),
	}
}

// Calibrations tells which calibration faces are compared by. Its methods read
// memory and never wait for another node.
type Calibrations interface {
	Status() CalibrationStatus
	// Inspect reads a calibration file. What is wrong with it is a
	// watchlist.ValidationError with pointers to "/file".
	Inspect(file []byte) (CalibrationReport, error)
	// Shipped is the file of this node's release.
	Shipped() (file []byte, report CalibrationReport)
}

// CalibrationStatus is how a node stands to the calibration in force.
type CalibrationStatus struct {
	// InForce is the version in force, Used what the node compares with, Shipped
	// what its release brought.
	InForce, Used, Shipped string
	// State is "current", "changing", "no_file", "unusable_file", "other_model" or
	// "failed".
	State string
	// Projected of ToProject templates are done while State is "changing".
	Projected, ToProject int64
	// Templates counts the rows of the gallery.
	Templates int
	// Report is that of Used.
	Report CalibrationReport
	// History holds the decisions in line with InForce (watchlist.DecisionsFor), All
	// those on any templates, oldest first.
	History, All []watchlist.CalibrationDecision
	// Second is how the node stands to the calibration of both encoders, nil without a
	// second one; Shipped is then what the node's configuration names.
	Second *CalibrationStatus
}

// statusForModel returns the status of the calibration that one for the templates of a model would replace.
func statusForModel(st CalibrationStatus, model string) CalibrationStatus {
	if st.Second != nil && st.Second.Report.Model == model {
		return *st.Second
	}
	return st
}

// CalibrationReport is a calibration at the present size of the list.
type CalibrationReport struct {
	Version, Model string
	Point          watchlist.OperatingPoint
	Groups         []CalibrationGroup
	Folds          []CalibrationFold
	// DET has the curve of each group, and of all together as the last one.
	DET []DETCurve
}

// DETCurve is the detection error tradeoff of a group, "" for all together; each point is
// a false match rate and the false non-match rate there, shares of 1.
type DETCurve struct {
	Group                              string
	Persons, MatedPairs, ImpostorPairs int
	Points                             [][2]float64
}

// CalibrationGroup counts a group of the cohort; Weight is its share of 1.
type CalibrationGroup struct {
	Name                                       string
	Weight                                     float64
	Persons, Photos, MatedPairs, ImpostorPairs int
}

// CalibrationFold is the person-disjoint test of a group; rates are shares of 1.
type CalibrationFold struct {
	Fold, Group                             string
	Persons, MatedPairs, ImpostorPairs      int
	FNMR1e3, FNMR1e4, SharedFMR, SharedFNMR float64
}
