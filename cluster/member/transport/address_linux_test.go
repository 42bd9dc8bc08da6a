package transport

import (
	"strings"
	"testing"
)

func TestAMemberWithoutItsAddressDialsNobody(t *testing.T) {
	w := newWorld(t)
	w.node("b")
	lost := w.node("a", func(c *Config) { c.Listen = "203.0.113.77:0" })
	if _, _, err := get(t, lost.Client(), "https://b/who"); err == nil || !strings.Contains(err.Error(), "does not have its address") {
		t.Errorf("it reaches another member: %v", err)
	}
}
