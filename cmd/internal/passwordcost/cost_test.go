package passwordcost

import (
	"testing"

	"vigie/api/auth"
)

func TestCostsAreFullUntilLowered(t *testing.T) {
	if Get() != auth.DefaultParams() {
		t.Errorf("at the start: %+v", Get())
	}
	LowerForTests()
	t.Cleanup(func() { isLowered.Store(false) })
	if _, err := auth.NewHasher(Get(), 1); err != nil || Get().Memory >= auth.DefaultParams().Memory {
		t.Errorf("lowered: %+v, %v", Get(), err)
	}
}
