package request

import (
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
)

// DefaultPage is the number of items on a page unless the request says otherwise.
const DefaultPage = 100

// cursor is the position at which a list continues. It is opaque to clients, but not secret.
type cursor struct {
	Version int    `json:"v"`
	After   string `json:"a"`
	// Filters is a hash of what the list was filtered by.
	Filters string `json:"f"`
}

// Next returns the cursor of the page that follows a position, or "" if the position is "", which ends a list.
func (c cursor) Next(after string) string {
	if c.After = after; after == "" {
		return ""
	}
	b, _ := json.Marshal(c) // A struct of strings always encodes.
	return base64.RawURLEncoding.EncodeToString(b)
}

// ParseCursor reads the cursor of a list with the given filters. "" is the start of the list.
func ParseCursor(s string, filters ...string) (cursor, error) {
	want := cursor{Version: 1, Filters: HashStrings(filters)}
	if s == "" {
		return want, nil
	}
	var c cursor
	b, err := base64.RawURLEncoding.DecodeString(s)
	if err != nil || json.Unmarshal(b, &c) != nil || c.Version != 1 || c.Filters != want.Filters {
		return cursor{}, Fail("cursor_invalid")
	}
	return c, nil
}

// HashStrings returns a short digest of a list of strings.
func HashStrings(filters []string) string {
	h := sha256.New()
	for _, f := range filters {
		h.Write([]byte(f + "\x00"))
	}
	return hex.EncodeToString(h.Sum(nil)[:8])
}
