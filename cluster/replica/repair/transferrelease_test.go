package repair

import (
	"testing"

	"vigie/watchlist"
)

// A source's registry reuses no page while it keeps a state. So a source must hear that its state is not needed, for whatever reason.
func TestEverySourceIsReleased(t *testing.T) {
	const neededIndex = 8
	for name, first := range map[string]struct {
		index          uint64
		changeManifest func(*Manifest)
		sendChunk      func() ([]byte, error)
	}{
		"serves the state":           {index: neededIndex},
		"is behind":                  {index: neededIndex - 1},
		"stops sending":              {index: neededIndex, sendChunk: func() ([]byte, error) { return nil, errCut }},
		"refuses to go on":           {index: neededIndex, sendChunk: func() ([]byte, error) { return nil, ErrGone }},
		"sends a wrong chunk":        {index: neededIndex, sendChunk: func() ([]byte, error) { return []byte("wrong"), nil }},
		"sends a malformed manifest": {index: neededIndex, changeManifest: func(m *Manifest) { m.Names = m.Names[1:] }},
		"names a wrong hash":         {index: neededIndex, changeManifest: func(m *Manifest) { m.State.Hash[0]++ }},
	} {
		t.Run("the first source "+name, func(t *testing.T) {
			l := newLink(newHolder(t), newHolder(t))
			l.holders["n0"].write(first.index, upTo(20)...)
			l.holders["n1"].write(neededIndex, upTo(20)...)
			l.onManifest = func(peer watchlist.NodeID, m *Manifest) error {
				if peer == "n0" && first.changeManifest != nil {
					first.changeManifest(m)
				}
				return nil
			}
			l.fault = func(_ int, peer watchlist.NodeID, chunk []byte) ([]byte, error) {
				if peer == "n0" && first.sendChunk != nil {
					return first.sendChunk()
				}
				return chunk, nil
			}
			// Another node fetches the same state, and must not lose it by a release that is sent twice.
			source := l.holders["n0"].src
			shared, err := source.Manifest(t.Context())
			must(t, err)

			if _, err := newJoiner(t).fetch(t, t.Context(), l, neededIndex); err != nil {
				t.Fatal(err)
			}

			if _, err := source.Chunk(shared.Image, 0); err != nil {
				t.Errorf("the other node has lost its state: %v", err)
			}
			source.Done(shared.Image)
			for peer, h := range l.holders {
				if len(h.src.images) > 0 {
					t.Errorf("%s still keeps a state", peer)
				}
			}
		})
	}
}
