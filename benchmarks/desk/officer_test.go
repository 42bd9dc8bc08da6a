package desk

import (
	"encoding/json"
	"testing"
)

// TestRepeatedQuestion checks after how many askings each traveller cannot answer, and that one more is an error.
func TestRepeatedQuestion(t *testing.T) {
	var question lead
	if err := json.Unmarshal([]byte(`{"outcome":"need_more","ask_for":[{"code":"parents_of_traveller"}]}`), &question); err != nil {
		t.Fatal(err)
	}
	for m, unanswered := range map[manner][]int{answering: {0, 1}, unable: {1}, evasive: {0, 1}} {
		v := visit{manner: m}
		for _, want := range unanswered {
			if err := v.answer(question); err != nil || len(v.cannotAnswer) != want || v.tellsParents == (m == unable) {
				t.Errorf("manner %d: cannot answer %v, tells parents %v, error %v", m, v.cannotAnswer, v.tellsParents, err)
			}
		}
		if v.answer(question) == nil {
			t.Errorf("manner %d: an endless question is accepted", m)
		}
	}
}
