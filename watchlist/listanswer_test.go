package watchlist

import "testing"

func TestEveryKindOfAnswerKeepsItsDigestAndTags(t *testing.T) {
	person := &Entry{ID: "SEN-1", Names: []Name{{Full: "Awa XUM"}}}
	respelt := &Entry{Names: []Name{{Full: "Hawa XOUM"}}}
	other := &Entry{ID: "SEN-2", Names: []Name{{Full: "Ibou XIT"}}}
	for _, digest := range []string{"0123456789abcdef", "other-6e97e033", "same-6e97e033-171771ca681e"} {
		for _, key := range []string{MakeAnswerKey(digest, person, ""), MakeAnswerKey(digest, respelt, person.ID)} {
			if got := ReadAnswerDigest(key); got != digest {
				t.Errorf("%s is read back as %s", digest, got)
			}
			if !ListAnswerTags([]*Entry{person}).MayFit(key) || ListAnswerTags([]*Entry{other}).MayFit(key) {
				t.Errorf("%s must go with its own person's erasure alone", key)
			}
		}
	}
}
