package fsm

import (
	"cmp"
	"fmt"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// Calibrated is an Index whose content depends on the calibration in force.
type Calibrated interface {
	// Decided tells the decisions so far, oldest first: before the first call of
	// any other method, and again whenever there are others. It comes from the
	// goroutine of the other calls, must not block, and must not change the list.
	Decided(history []watchlist.CalibrationDecision)
}

// calibrationPut puts a calibration in force. The file itself is not looked at:
// whoever proposed the command has, and every node does again before it uses it.
func (s *step) calibrationPut(c command.CalibrationPut) (command.Result, error) {
	d := watchlist.CalibrationDecision{
		Number: 1, Version: c.Version, Model: c.Model, File: c.File, Previous: c.IfVersion,
		By: s.env.Actor, At: s.now, Index: s.index, Reason: c.Reason, Shipped: c.Shipped,
	}
	history, err := registry.Calibrations.List(s.tx)
	if err != nil {
		return command.Result{}, err
	}
	inForce := ""
	if n := len(history); n > 0 {
		d.Number = history[n-1].Number + 1
	}
	if line := watchlist.DecisionsFor(history, c.Model); len(line) > 0 {
		inForce = line[len(line)-1].Version
	}
	switch v := d.Validate(); {
	case len(v) > 0:
		return command.Result{Code: command.Invalid, Fields: v}, nil
	case c.IfVersion != inForce:
		return refused(command.Conflict)
	case c.Version == inForce:
		return refused(command.Exists)
	}
	s.decided = true
	if err := registry.Calibrations.Put(s.tx, d); err != nil {
		return command.Result{}, err
	}
	return command.Result{Code: command.OK}, s.reviewed(&d)
}

// reviewed has another administrator look at a calibration that one has put in force: it sets
// the threshold for faces, which nobody lowers alone (L11). It is an incident until then, which
// neither who decided ends nor who made the key that did. A release's own needs no review, nor
// what an edge post takes over from its home.
func (s *step) reviewed(d *watchlist.CalibrationDecision) error {
	if !s.guarded() || d.Shipped || s.setup.home {
		return nil
	}
	_, err := s.caseOpen(&watchlist.Case{
		Kind: watchlist.CaseIncident, Title: "a calibration waits for a second administrator", KnownAt: s.now, Watch: "calibration:" + s.env.Actor,
		Steps: []watchlist.CaseStep{{
			ID: fmt.Sprintf("calibration-%d", d.Number), Act: watchlist.CaseNote,
			Text: fmt.Sprintf("%s put calibration %s in force in place of %s. It sets the threshold for faces: look at it with 'vigie calibration show', and call this harmless if threshold and cohort are right, or put the earlier one back.", s.env.Actor, d.Version, cmp.Or(d.Previous, "the release's")),
		}},
	})
	return err
}

// tellCalibrations hands the registry's decisions to the indexes that follow
// them.
func (f *FSM) tellCalibrations() error {
	history, err := registry.Calibrations.List(f.reg)
	if err != nil {
		return fmt.Errorf("read the calibration decisions: %w", err)
	}
	for _, ix := range f.indexes {
		if c, ok := ix.(Calibrated); ok {
			c.Decided(history)
		}
	}
	return nil
}
