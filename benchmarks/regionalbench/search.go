package regionalbench

import (
	"bufio"
	"bytes"
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"slices"
	"strings"

	"vigie/watchlist"
	"vigie/watchlist/feed"
)

// Search says what was looked for in everything that went to one partner.
type Search struct {
	Partner watchlist.Country `json:"partner"`
	// Link and Plain are the bytes on the link and inside TLS, Boxes the encrypted parts
	// that were opened with the partner's own key, Cut those that never came whole.
	Link  int `json:"link_bytes"`
	Plain int `json:"plain_bytes"`
	Boxes int `json:"boxes_opened"`
	Cut   int `json:"boxes_cut_off"`
	// Withheld counts the values that the policy withholds, Found lists those of them that
	// were found anywhere; Granted tells that one that it grants was found, and so would be
	// others.
	Withheld int      `json:"withheld_values"`
	Found    []string `json:"withheld_found,omitempty"`
	Granted  bool     `json:"granted_found"`
}

// boxMagic begins each encrypted part of a feed (docs/feed-format.md, section 6).
var boxMagic = []byte("VIGIEF\x01")

// search looks for values in all that a tap has heard. recipient is the partner's key.
func (t *tap) search(partner watchlist.Country, recipient []byte, withheld []string, granted string) (Search, error) {
	s := Search{Partner: partner, Withheld: len(withheld)}
	sealed := t.sealed.bytes()
	all, answers := [][]byte{sealed}, []answer{}
	for _, d := range t.plain {
		asked, answered := d.asked.bytes(), d.answered.bytes()
		all, s.Plain = append(all, asked, answered), s.Plain+len(asked)+len(answered)
		answers = append(answers, exchanges(asked, answered)...)
	}
	opened, cut, err := open(answers, recipient)
	if err != nil {
		return s, err
	}
	s.Link, s.Boxes, s.Cut = len(sealed), len(opened), cut
	found := map[string]bool{}
	for _, b := range append(all, opened...) {
		low := bytes.ToLower(b)
		for _, w := range withheld {
			if bytes.Contains(low, []byte(strings.ToLower(w))) {
				found[w] = true
			}
		}
	}
	for _, b := range opened {
		s.Granted = s.Granted || bytes.Contains(b, []byte(granted))
	}
	s.Found = slices.Sorted(maps.Keys(found))
	return s, nil
}

// answer is one that was heard; a part of one begins at a later byte than 0, and may end
// before whole.
type answer struct {
	path, query string
	feed        feed.ID
	first       int
	body        []byte
	whole       int
}

// exchanges reads the answers on one connection, with what they answer. The last may be
// cut off.
func exchanges(asked, answered []byte) (out []answer) {
	from, to := bufio.NewReader(bytes.NewReader(asked)), bufio.NewReader(bytes.NewReader(answered))
	for {
		req, err := http.ReadRequest(from)
		if err != nil {
			return out
		}
		if _, err := io.Copy(io.Discard, req.Body); err != nil { // the next request stands behind it
			return out
		}
		res, err := http.ReadResponse(to, req)
		if err != nil {
			return out
		}
		body, rerr := io.ReadAll(res.Body)
		a := answer{path: strings.TrimPrefix(req.URL.Path, "/feed/1/"), query: req.URL.RawQuery, feed: feed.ID(res.Header.Get("Vigie-Feed")), body: body, whole: int(res.ContentLength)}
		if res.StatusCode == http.StatusPartialContent {
			if _, err := fmt.Sscanf(res.Header.Get("Content-Range"), "bytes %d-%d/%d", &a.first, new(int), &a.whole); err != nil {
				return out
			}
		}
		if res.StatusCode/100 == 2 {
			out = append(out, a)
		}
		if rerr != nil {
			return out
		}
	}
}

// open decrypts every box in the answers with the keys that the partner was given. cut
// counts the answers that never came whole.
func open(answers []answer, recipient []byte) (out [][]byte, cut int, err error) {
	codec, err := feed.NewCodec()
	if err != nil {
		return nil, 0, err
	}
	keys, id := feed.ContentKeys{}, feed.ID("")
	// A download that was resumed comes in several parts.
	slices.SortStableFunc(answers, func(a, b answer) int { return cmp.Compare(a.first, b.first) })
	joined := map[string]answer{}
	for _, a := range answers {
		if a.path == "key" && len(a.body) > 4 {
			id = a.feed
			generation := binary.BigEndian.Uint32(a.body)
			if keys[generation], err = feed.UnwrapKey(recipient, id, 1, generation, a.body[4:]); err != nil {
				return nil, 0, err
			}
			continue
		}
		name := a.path + "?" + a.query
		if before := joined[name]; a.first > 0 && a.first <= len(before.body) {
			a.body = append(before.body[:a.first:a.first], a.body...)
		}
		if len(a.body) >= len(joined[name].body) {
			joined[name] = a
		}
	}
	for _, a := range joined {
		if len(a.body) < a.whole {
			cut++
			continue
		}
		for _, b := range split(a.path, a.body) {
			plain, err := codec.Plain(b, id, keys)
			if err != nil {
				return nil, cut, fmt.Errorf("open what was heard: %w", err)
			}
			out = append(out, plain)
		}
	}
	if len(out) == 0 {
		return nil, cut, errors.New("nothing that was heard could be opened")
	}
	return out, cut, nil
}

// split gives the boxes of an answer.
func split(path string, body []byte) (out [][]byte) {
	if path == "state/buckets" {
		for len(body) > 4 {
			n := binary.BigEndian.Uint32(body)
			out, body = append(out, body[4:4+n]), body[4+n:]
		}
		return out
	}
	if at := bytes.Index(body, boxMagic); at >= 0 {
		return [][]byte{body[at:]}
	}
	return nil
}
