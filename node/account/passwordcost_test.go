package account

import (
	"testing"
)

func TestCostsAreFullUntilLowered(t *testing.T) {
	if PasswordCost() != DefaultParams() {
		t.Errorf("at the start: %+v", PasswordCost())
	}
	LowerPasswordCostForTests()
	t.Cleanup(func() { isLowered.Store(false) })
	if _, err := NewHasher(PasswordCost(), 1); err != nil || PasswordCost().Memory >= DefaultParams().Memory {
		t.Errorf("lowered: %+v, %v", PasswordCost(), err)
	}
}
