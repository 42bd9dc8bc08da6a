package takenoff

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/binary"
	"slices"
	"strings"

	"vigie/watchlist"
)

// maxDigests is the most digests of one entry.
const maxDigests = 2048

// Digest returns the digests of an entry in all its versions and merged parts. There are none unless the entry came from a list and
// its person was taken off: an expiry, a merge and an undone import decide nothing about the person.
func Digest(key []byte, e *watchlist.Entry, history []watchlist.EntryChange, parts []watchlist.MergedPart) (digests []uint64) {
	isUndone := slices.ContainsFunc(history, func(c watchlist.EntryChange) bool {
		return c.Op == watchlist.ChangeUndo && c.Revision == e.Revision
	})
	if e.Status != watchlist.StatusWithdrawn || e.End.Kind == watchlist.EndMerged || isUndone {
		return nil
	}
	versions := []*watchlist.Entry{e}
	for i := range parts {
		versions = append(versions, &parts[i].Entry)
	}
	isImported := false
	for _, c := range history {
		if c.Before != nil {
			versions = append(versions, c.Before)
		} else if c.Batch != "" {
			isImported = true
		}
	}
	lists := nameLists(versions)
	if len(lists) == 0 && isImported {
		lists = []string{unnamedList}
	}
	seen := map[string]bool{}
	for _, version := range versions {
		for _, mark := range markEntry(version) {
			if seen[mark] || len(digests)+len(lists) > maxDigests {
				continue
			}
			seen[mark] = true
			for _, list := range lists {
				digests = append(digests, digestMark(key, e.Origin, list, mark))
			}
		}
	}
	slices.Sort(digests)
	return digests
}

// unnamedList stands for the imports that named no list. Any office's list may turn out to be their next edition.
const unnamedList = watchlist.SourceOffice + "/"

func nameList(s watchlist.Source) string {
	if s.IsPublic() {
		return s.Format
	}
	return unnamedList + s.ID
}

func nameLists(versions []*watchlist.Entry) (lists []string) {
	for _, e := range versions {
		if list := nameList(e.Source); list != unnamedList && !slices.Contains(lists, list) {
			lists = append(lists, list)
		}
	}
	return lists
}

func digestMark(key []byte, owner watchlist.Origin, list, mark string) uint64 {
	mac := hmac.New(sha256.New, key)
	mac.Write([]byte(strings.Join([]string{string(owner.Country), watchlist.OfficeKey(owner.Authority), list, mark}, "\x00")))
	return binary.BigEndian.Uint64(mac.Sum(nil))
}
