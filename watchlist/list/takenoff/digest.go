package takenoff

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/binary"
	"maps"
	"slices"
	"strings"

	"vigie/watchlist"
)

// maxDigests is the most digests of one entry.
const maxDigests = 2048

// Digest returns the digests of an entry in all its versions and merged parts, which every list of its owner finds. There are none
// unless its person was taken off.
func Digest(key []byte, e *watchlist.Entry, history []watchlist.EntryChange, parts []watchlist.MergedPart) []uint64 {
	seen := map[uint64]bool{}
	for _, version := range listVersions(e, history, parts) {
		for _, mark := range markEntry(version) {
			list := unnamedList
			if strings.HasPrefix(mark, idMark) {
				list = nameList(version.Source) // Another publisher may use the same id for somebody else.
			}
			if len(seen) < maxDigests {
				seen[digestMark(key, e.Origin, list, mark)] = true
			}
		}
	}
	return slices.Sorted(maps.Keys(seen))
}

// listVersions returns all versions and merged parts of an entry whose person was taken off, and else nil. An expiry, a merge and an
// undone import decide nothing about the person.
func listVersions(e *watchlist.Entry, history []watchlist.EntryChange, parts []watchlist.MergedPart) []*watchlist.Entry {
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
	for _, c := range history {
		if c.Before != nil {
			versions = append(versions, c.Before)
		}
	}
	return versions
}

// DigestByList is Digest as it is stored below feature level 11. Only the lists that the entry came from find these digests, so an
// entry that was made by hand has none.
func DigestByList(key []byte, e *watchlist.Entry, history []watchlist.EntryChange, parts []watchlist.MergedPart) (digests []uint64) {
	versions := listVersions(e, history, parts)
	isImported := slices.ContainsFunc(history, func(c watchlist.EntryChange) bool { return c.Before == nil && c.Batch != "" })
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

// unnamedList stands for no list in particular. Every import looks for its digests.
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
