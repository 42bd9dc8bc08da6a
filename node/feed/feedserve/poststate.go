package feedserve

import (
	"encoding/base64"
	"hash/crc32"
	"net/url"
	"strconv"

	"vigie/cluster/member/transport"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

const (
	// StateWantedHeader asks an edge post to send its state with the next request, and not only the state's mark.
	StateWantedHeader = "Vigie-State-Wanted"
	// maxStateText bounds an encoded state.
	maxStateText = 2 << 10
)

// EncodePostState returns a state as it travels in a query, and its mark.
func EncodePostState(state watchlist.PostState) (text string, mark uint32, err error) {
	b, err := command.Marshal(state)
	text = base64.RawURLEncoding.EncodeToString(b)
	return text, markState(text), err
}

// markState never returns 0, which stands for no state.
func markState(text string) uint32 { return max(crc32.ChecksumIEEE([]byte(text)), 1) }

// readPostState returns the state that a query holds, or the last one if the query names its mark. Otherwise the mark is 0.
func readPostState(query url.Values, last watchlist.PostContact) (state watchlist.PostState, mark uint32) {
	if query.Get("same") == strconv.FormatUint(uint64(last.StateMark), 16) {
		return last.State, last.StateMark
	}
	text := query.Get("state")
	if len(text) > maxStateText {
		return watchlist.PostState{}, 0
	}
	b, err := base64.RawURLEncoding.DecodeString(text)
	if err != nil || transport.Decode(b, &state) != nil || !state.Valid() {
		return watchlist.PostState{}, 0
	}
	return state, markState(text)
}
