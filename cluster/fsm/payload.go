package fsm

import (
	"fmt"

	"vigie/cluster/registry"
	"vigie/internal/wrap"
	"vigie/watchlist/command"
)

// logAD binds a sealed command to its use; it is part of the log's format.
const logAD = "vigie/log/1"

// SealCommand encodes a command and seals it for the raft log. It fails with
// watchlist.ErrTooLarge on a command past command.MaxEncoded.
func SealCommand(s registry.Sealer, e *command.Envelope) ([]byte, error) {
	b, err := e.Encode()
	if err != nil {
		return nil, err
	}
	return sealBytes(s, b)
}

// SealStamped is SealCommand for a command that Encode or Decode has checked, with
// the leader's time.
func SealStamped(s registry.Sealer, e command.Envelope, ms int64) ([]byte, error) {
	b, err := e.EncodeAt(ms)
	if err != nil {
		return nil, err
	}
	return sealBytes(s, b)
}

// SealGroup seals several commands as one entry of the log (command.Group), with the
// leader's time. They are the bytes of Envelope.Encode.
func SealGroup(s registry.Sealer, commands [][]byte, ms int64) ([]byte, error) {
	b, err := command.EncodeGroup(commands, ms)
	if err != nil {
		return nil, err
	}
	return sealBytes(s, b)
}

func sealBytes(s registry.Sealer, b []byte) ([]byte, error) {
	sealed, err := s.Seal(b, []byte(logAD))
	return sealed, wrap.Error(err, "seal command")
}

// OpenCommand reads the bytes of SealCommand.
func OpenCommand(s registry.Sealer, sealed []byte) (command.Envelope, error) {
	b, err := s.Open(sealed, []byte(logAD))
	if err != nil {
		return command.Envelope{}, fmt.Errorf("open command: %w", err)
	}
	return command.Decode(b)
}
