package repair

import (
	"crypto/sha256"
	"errors"
	"fmt"

	"vigie/cluster/registry"
)

const (
	// maxChunk bounds the records of a chunk, in bytes before they are compressed,
	// unless one record alone is larger. Two chunks are under way at once, so a cut link
	// costs twice that at most.
	maxChunk = 96 << 10
	// minChunk is how much a chunk has before it may end early, and one record in
	// endsOneIn ends it: what ends a chunk is in the records themselves, so that a change
	// moves no more than the next end.
	minChunk  = 32 << 10
	endsOneIn = 32
	// nameLen is how much of a chunk's SHA-256 names it. That is enough: only a second
	// preimage would help an attacker.
	nameLen = 16
	// maxChunks bounds a manifest: some fifty million entries.
	maxChunks = 1 << 20
)

// Errors of a transfer.
var (
	// ErrGone: the source has let go of the state that the manifest is of.
	ErrGone = errors.New("the source does not keep that state any more")
	// ErrWrong: the source sent something else than it had announced.
	ErrWrong = errors.New("the source sent something else than it had announced")
)

// Name names a chunk by its content.
type Name [nameLen]byte

func nameOf(raw []byte) Name {
	sum := sha256.Sum256(raw)
	return Name(sum[:nameLen])
}

// Manifest says what a state is made of.
type Manifest struct {
	// Image names the state at the source, for as long as that keeps it.
	Image string `cbor:"1,keyasint"`
	// State is where it stands, with the hash that all records add up to.
	State registry.State `cbor:"2,keyasint"`
	// Configuration is raft's, encoded, and ConfigurationIndex its raft index, which is
	// not past the state's.
	Configuration      []byte `cbor:"3,keyasint"`
	ConfigurationIndex uint64 `cbor:"4,keyasint"`
	// Names are those of the chunks, one behind the other.
	Names []byte `cbor:"5,keyasint"`
	// Open: more names will come.
	Open bool `cbor:"7,keyasint,omitempty"`
}

// Chunks is how many chunks there are.
func (m *Manifest) Chunks() int { return len(m.Names) / nameLen }

// name is that of chunk n.
func (m *Manifest) name(n int) Name { return Name(m.Names[n*nameLen:]) }

// check refuses a manifest that can't be right.
func (m *Manifest) check() error {
	if len(m.Names) == 0 || len(m.Names)%nameLen != 0 || m.Chunks() > maxChunks ||
		m.State.Index == 0 || m.State.Term == 0 || m.ConfigurationIndex > m.State.Index || len(m.Configuration) == 0 {
		return fmt.Errorf("a manifest without sense: %w", ErrWrong)
	}
	return nil
}
