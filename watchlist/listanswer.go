package watchlist

import (
	"cmp"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"strings"
)

// A list remembers an answer under a key that holds the digest of the question between two tags, by which an erasure finds it. The
// first stands for the row's name and birth, and the second for its entry or its id in another service's list. A tag has only 12 bits,
// so that it fits many persons. The format is part of the replicated behaviour.
const (
	// AnswerMark begins every key that has tags. Earlier releases stored the bare digest, in hexadecimal.
	AnswerMark   = "~"
	answerTagLen = 2
	// answerKeyLen is the length of a key whose digest is shortened. Other keys are longer.
	answerKeyLen = 16
)

func makeAnswerTag(text string) string {
	sum := sha256.Sum256([]byte(text))
	return base64.RawURLEncoding.EncodeToString(sum[:])[:answerTagLen]
}

// tagPerson returns the tag of a person's first name and birth.
func tagPerson(e *Entry) string {
	var name, birth string
	if len(e.Names) > 0 {
		name = e.Names[0].Full
	}
	if len(e.Births) > 0 {
		birth = e.Births[0].From.String()
	}
	return makeAnswerTag(name + "\n" + birth)
}

// getPublicID returns the entry's id in another service's list, or "".
func getPublicID(e *Entry) string {
	if e.Source.IsPublic() {
		return e.Source.ID
	}
	return ""
}

// MakeAnswerKey returns the key of an answer about a row. entry is "" if the row has none yet. A digest of 16 hexadecimal digits is
// shortened, so that many answers fit one command. Any other stands as it is, and must be longer than 11 characters.
func MakeAnswerKey(digest string, row *Entry, entry EntryID) string {
	if raw, err := hex.DecodeString(digest); err == nil && len(raw) == 8 {
		digest = base64.RawURLEncoding.EncodeToString(raw)
	}
	second := tagPerson(row)
	if id := cmp.Or(string(entry), getPublicID(row)); id != "" {
		second = makeAnswerTag(id)
	}
	return AnswerMark + tagPerson(row) + digest + second
}

func hasAnswerTags(key string) bool {
	return len(key) >= answerKeyLen && strings.HasPrefix(key, AnswerMark)
}

// ReadAnswerDigest returns the digest of the question that a key holds.
func ReadAnswerDigest(key string) string {
	if !hasAnswerTags(key) {
		return key
	}
	digest := key[len(AnswerMark)+answerTagLen : len(key)-answerTagLen]
	if len(key) > answerKeyLen {
		return digest
	}
	raw, _ := base64.RawURLEncoding.DecodeString(digest) // A bad key fits nothing.
	return hex.EncodeToString(raw)
}

// AnswerTags are the beginnings and ends of the keys of one person's answers.
type AnswerTags struct{ Starts, Ends map[string]bool }

// ListAnswerTags returns the tags of the versions of an entry.
func ListAnswerTags(versions []*Entry) AnswerTags {
	tags := AnswerTags{Starts: map[string]bool{}, Ends: map[string]bool{}}
	for _, e := range versions {
		tags.Starts[AnswerMark+tagPerson(e)], tags.Ends[makeAnswerTag(string(e.ID))] = true, true
		if id := getPublicID(e); id != "" {
			tags.Ends[makeAnswerTag(id)] = true
		}
	}
	return tags
}

// MayFit reports whether an answer may be about the person. One without tags may be about anybody.
func (t AnswerTags) MayFit(key string) bool {
	return !hasAnswerTags(key) || t.Starts[key[:len(AnswerMark)+answerTagLen]] || t.Ends[key[len(key)-answerTagLen:]]
}
