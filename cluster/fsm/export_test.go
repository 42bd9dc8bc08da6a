package fsm

// StateHash is the state hash at Applied, in hexadecimal.
func (f *FSM) StateHash() string { return f.progress.get().hash }
