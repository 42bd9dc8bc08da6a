package search

import "testing"

func TestHalfARangeOfBirths(t *testing.T) {
	f := probeFlags{purpose: "border_check", reason: "primary inspection", birthTo: "1986"}
	if _, err := f.request(); err == nil {
		t.Error("the date that was given is not searched for, and nobody said so")
	}
	f.birth = "1984"
	if r, err := f.request(); err != nil || r.Birth.To != "1986" {
		t.Errorf("birth %+v, %v", r.Birth, err)
	}
}
