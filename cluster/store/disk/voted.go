package disk

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"os"
	"sync"

	"vigie/internal/wrap"
)

// votedFile lies beside the segments.
const votedFile = "voted"

// Raft's keys in the stable store; termKey is the one that it panics about when it can't be
// written.
const (
	termKey     = "CurrentTerm"
	voteTermKey = "LastVoteTerm"
	voteKey     = "LastVoteCand"
)

// ballot is what a voter must never go back behind: it could vote twice in one term, and of two
// leaders one undoes what the other has acknowledged.
type ballot struct {
	term, voteTerm uint64
	vote           []byte // the candidate's id
}

// behind reports whether b may only have been before than, if ever.
func (b ballot) behind(than ballot) bool {
	return b.term < than.term || b.voteTerm < than.voteTerm || b.voteTerm == than.voteTerm && !bytes.Equal(b.vote, than.vote)
}

// voted keeps a second copy of the ballot, with a checksum: raft-wal's notes have none, and one
// flipped bit in them makes another term or vote. It is written after each change, without a
// sync, so it may be older than the notes after a crash, and never newer.
type voted struct {
	f   *os.File
	mu  sync.Mutex
	now ballot
	// term is that of the vote that raft writes next: both go into the copy together, or it
	// would show an earlier candidate in a later term.
	term uint64
}

func openVoted(path string) (*voted, error) {
	f, err := os.OpenFile(path, os.O_CREATE|os.O_RDWR, 0o600)
	if err != nil {
		return nil, fmt.Errorf("opening the copy of the vote: %w", err)
	}
	return &voted{f: f}, nil
}

// maxBallot bounds the file; before the vote stand checksum and length, 4 and 2 bytes, and two
// terms.
const (
	maxBallot  = 1024
	ballotHead = 4 + 2 + 8 + 8
)

// read gives the copy; ok is false when there is none or it is damaged itself.
func (v *voted) read() (b ballot, ok bool, err error) {
	raw, err := io.ReadAll(io.NewSectionReader(v.f, 0, maxBallot))
	if err != nil {
		return b, false, fmt.Errorf("reading the copy of the vote: %w", err)
	}
	if len(raw) < ballotHead {
		return b, false, nil
	}
	end := ballotHead + int(binary.LittleEndian.Uint16(raw[4:]))
	if len(raw) < end || crc32.Checksum(raw[4:end], castagnoli) != binary.LittleEndian.Uint32(raw) {
		return b, false, nil
	}
	return ballot{binary.LittleEndian.Uint64(raw[6:]), binary.LittleEndian.Uint64(raw[14:]), raw[ballotHead:end]}, true, nil
}

// keep changes the copy.
func (v *voted) keep(change func(*ballot)) error {
	v.mu.Lock()
	defer v.mu.Unlock()
	change(&v.now)
	if len(v.now.vote) > maxBallot-ballotHead {
		return errors.New("the vote is too long to be kept twice")
	}
	raw := binary.LittleEndian.AppendUint16(make([]byte, 4), uint16(len(v.now.vote)))
	raw = binary.LittleEndian.AppendUint64(raw, v.now.term)
	raw = append(binary.LittleEndian.AppendUint64(raw, v.now.voteTerm), v.now.vote...)
	binary.LittleEndian.PutUint32(raw, crc32.Checksum(raw[4:], castagnoli))
	_, err := v.f.WriteAt(raw, 0)
	return wrap.Error(err, "writing the copy of the vote")
}

// noteTerm keeps what raft has stored under a key a second time. If that fails, the copy is old,
// which harms nobody.
func (l *Log) noteTerm(key string, val uint64) {
	switch key {
	case termKey:
		l.noteBallot(func(b *ballot) { b.term = val })
	case voteTermKey:
		l.voted.mu.Lock()
		l.voted.term = val
		l.voted.mu.Unlock()
	}
}

func (l *Log) noteBallot(change func(*ballot)) {
	if err := l.voted.keep(change); err != nil {
		l.logger.Warn("raft's vote has no second copy", "error", err)
	}
}

// recallVote holds the stored term and vote against the copy, and puts right what lies behind it.
func (l *Log) recallVote() error {
	kept, ok, err := l.voted.read()
	if err != nil {
		return err
	}
	stored, err := ballotOf(l.Get)
	b, repaired, err := stored.judge(err, kept, ok)
	if err != nil {
		return err
	}
	l.voted.now, l.voted.term = b, b.voteTerm
	if repaired {
		l.logger.Error("raft's term or vote was damaged on the disk; it is put right from its copy", "event", "vote_repaired")
		number := func(n uint64) []byte { return binary.LittleEndian.AppendUint64(nil, n) }
		// Not by SetUint64, which would try for ever on a disk that takes nothing.
		if err := errors.Join(l.Set([]byte(termKey), number(b.term)), l.Set([]byte(voteTermKey), number(b.voteTerm)), l.Set([]byte(voteKey), b.vote)); err != nil {
			return err
		}
	}
	l.noteBallot(func(*ballot) {})
	return nil
}

// ballotOf reads what raft has stored.
func ballotOf(get func(key []byte) ([]byte, error)) (b ballot, err error) {
	number := func(key string) uint64 {
		raw, gerr := get([]byte(key))
		err = errors.Join(err, gerr)
		switch len(raw) {
		case 0: // never set
			return 0
		case 8:
			return binary.LittleEndian.Uint64(raw)
		}
		err = errors.Join(err, fmt.Errorf("raft's %s is no number: %w", key, ErrCorrupt))
		return 0
	}
	b.term, b.voteTerm = number(termKey), number(voteTermKey)
	vote, gerr := get([]byte(voteKey))
	b.vote = vote
	return b, errors.Join(err, gerr)
}

// judge gives the ballot that counts: the stored one, read with an error or not, unless that lies
// behind the copy, of which ok says whether there is one.
func (b ballot) judge(err error, kept ballot, ok bool) (right ballot, repaired bool, _ error) {
	if err != nil && (!ok || !errors.Is(err, ErrCorrupt)) {
		return b, false, err
	}
	if !ok || err == nil && !b.behind(kept) {
		return b, false, nil
	}
	return ballot{max(b.term, kept.term), kept.voteTerm, kept.vote}, true, nil
}
