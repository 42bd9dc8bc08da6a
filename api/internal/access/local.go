package access

import (
	"slices"
	"time"

	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/stop/lifecycle"
)

// maxSendDelay is how long the outbox may take on a link that works.
const maxSendDelay = 10 * time.Second

// HasFacts reports whether the cluster that stores this node's records has reached command.FactsLevel.
func (rs *Records) HasFacts() bool { return rs.Node.Records.Level() >= command.FactsLevel }

// RequireFacts refuses what needs command.FactsLevel while an upgrade lasts.
func (rs *Records) RequireFacts() error {
	if rs.HasFacts() {
		return nil
	}
	return watchlist.ErrUpgrading
}

// IsCutOff reports whether the node has no link. A record that has been unsent since changedAt shows that before the stamp does.
func (rs *Records) IsCutOff(isUnsent bool, changedAt int64) bool {
	isOverdue := isUnsent && rs.Now().Sub(time.UnixMilli(changedAt)) > maxSendDelay
	return isOverdue || !rs.Node.Consensus.Stamp().Connected
}

// NoteDelay has an instruction say that the alert may have ended unheard: this node is cut off, its owner's list is late, or the
// centre has gone back to an earlier state.
func (rs *Records) NoteDelay(next *lifecycle.Instruction, entry watchlist.EntryID, isCutOff bool) {
	isLate := func(p watchlist.PartnerAge) bool { return p.Origin == entry.Origin() && (p.Late || p.Quarantine != "") }
	if isCutOff {
		next.NoteCutOff()
	} else if slices.ContainsFunc(rs.Node.Consensus.Stamp().Partners, isLate) {
		next.NoteLateList()
	}
	next.NoteRestore(rs.Access.adviseOnRestore(entry))
}

// RequireAppointed refuses an account of an edge post that the home does not let decide.
func (rs *Records) RequireAppointed(c *request.Call) error {
	if rs.Node.Records.IsAppointed(c.Caller.ID) {
		return nil
	}
	var next lifecycle.Instruction
	next.NoteNotAppointed()
	return &request.Error{Code: "not_appointed", Advice: wire.AdviceOut(next.Notice)}
}
