package lifecycle

import (
	"strings"
	"testing"

	"vigie/watchlist"
)

// In each act, the first letter of the account gives its role, and the sign its verdict.
func TestOnePersonsWordUndoesNoOthers(t *testing.T) {
	verdicts := map[byte]watchlist.Verdict{'+': "confirmed", '-': "not_same_person", '?': "inconclusive", '>': "possible"}
	for _, c := range []struct {
		acts                     string
		order                    Order
		keepsPapers, needsReview bool
	}{
		{"s1+ o1-", OrderConfirm, true, false},
		{"s1+ o1? o2-", OrderConfirm, true, false},
		{"s1+ o1- o2+", OrderConfirm, true, false},
		{"s1+ o1- s1+", OrderConfirm, true, false},
		{"s1+ o1- s1+ o2+", OrderAct, true, false},
		{"s1+ o1- o1+", OrderAct, true, false},
		{"s1+ o1- s2+", OrderAct, true, false},
		{"s1+ o1- s1-", OrderNone, false, false},
		{"o1+ o1-", OrderNone, false, false},
		{"o1+ o2-", OrderConfirm, true, false},
		{"o1+ s1-", OrderNone, true, true},
		{"o1+ s1+ s1> s1-", OrderNone, true, true},
		{"o1+ s1- s2-", OrderNone, false, false},
		{"o1+ s1- s2>", OrderDecide, true, false},
	} {
		s := newReferral(t)
		a := &s.record
		a.Reversible = true
		for act := range strings.FieldsSeq(c.acts) {
			v := watchlist.VerdictStep{Verdict: verdicts[act[2]], By: act[:2], Role: roles[strings.Index("os", act[:1])], Revision: 1}
			if refusal := takeVerdict(a, s.alert, v, s.now); refusal != "" {
				t.Fatalf("%s: %s is refused as %s", c.acts, act, refusal)
			}
		}
		order, keepsPapers, needsReview := Instruct(a, s.alert).Order, KeepAttachmentUntil(a) > s.now, FindAttention(a, s.now) != ""
		if order != c.order || keepsPapers != c.keepsPapers || needsReview != c.needsReview {
			t.Errorf("%s: order %s, keeps the papers %t, needs a review %t", c.acts, order, keepsPapers, needsReview)
		}
	}
}

func TestOnlyAReleaseAgainstAWarrantIsReviewed(t *testing.T) {
	for _, isLifted := range []bool{false, true} {
		s := newArrest(t)
		s.record.Reversible = true
		if isLifted {
			s.end(watchlist.EndLifted)
			s.expect(OrderRelease)
		}
		s.take(watchlist.FollowUp{Measure: watchlist.MeasureReleased, By: "supervisor"}, "")
		s.expect(OrderNone)
		if s.record.NeedsReview() == isLifted {
			t.Errorf("lifted %t, and the review is due: %[1]t", isLifted)
		}
	}
}
