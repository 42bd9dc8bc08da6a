package listfile

// rowState is what has been decided about a row. Step.Outcome and Identity.State are views of it.
type rowState uint8

const (
	// stateNew and stateUpdate are the rows that are written.
	stateNew rowState = iota
	stateUpdate
	// stateRepeated is a row that says exactly what an earlier row does.
	stateRepeated
	// stateHeld waits for an answer. So does stateHeldAsOver, whose words also cast doubt on the person's other rows.
	stateHeld
	stateHeldAsOver
	// stateFaulty is a row that must be corrected.
	stateFaulty
	// stateBarred is never written, because a remark speaks of a victim. The remark may be about somebody else, so it closes nothing.
	stateBarred
	// stateClosed is a row whose status or role says that the person is not wanted. In stateDeclined, an answer says so.
	stateClosed
	stateDeclined
	// stateSkipped is a row that is left out and says nothing about whether anybody is wanted.
	stateSkipped
)

// The values of Identity.State.
const (
	// LineWanted is a line that can be written.
	LineWanted = ""
	// LineClosed is a person who is not wanted, by a status or an answer.
	LineClosed = "closed"
	// LineHeld is a person who may or may not be wanted.
	LineHeld = "held"
	// LineRejected is a line that could not be read.
	LineRejected = "rejected"
)

// stateViews says how the plan shows each state, and what a node is told of it.
var stateViews = [...]struct {
	outcome Outcome
	line    string
}{
	stateNew:        {Add, LineWanted},
	stateUpdate:     {Update, LineWanted},
	stateRepeated:   {Unchanged, LineWanted},
	stateHeld:       {Held, LineHeld},
	stateHeldAsOver: {Held, LineHeld},
	stateFaulty:     {Rejected, LineRejected},
	stateBarred:     {Rejected, LineHeld},
	stateClosed:     {Rejected, LineClosed},
	stateDeclined:   {LeftOut, LineClosed},
	stateSkipped:    {LeftOut, LineRejected},
}

func (s rowState) isWritten() bool { return s == stateNew || s == stateUpdate }
func (s rowState) isHeld() bool    { return stateViews[s].outcome == Held }
func (s rowState) isLeftOut() bool { return stateViews[s].outcome == LeftOut }
func (s rowState) isClosed() bool  { return stateViews[s].line == LineClosed }

// isRefused reports whether the row is not written whatever the answers and corrections are.
func (s rowState) isRefused() bool { return s == stateClosed || s == stateBarred }

// setState is the only way to change a step's state. Only a held step has questions.
func (s *Step) setState(state rowState) {
	s.state = state
	s.Outcome = stateViews[state].outcome
	if !state.isHeld() {
		s.Holds = nil
	}
}
