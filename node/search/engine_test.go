package search

import (
	"strings"
	"testing"

	"vigie/index/face/kernel"
)

func TestSearchKernel(t *testing.T) {
	if k, err := Kernel("auto"); err != nil || k.Name() != kernel.Best().Name() {
		t.Errorf("auto: %v %v", k, err)
	}
	if k, err := Kernel("portable"); err != nil || k.Name() != "portable" {
		t.Errorf("portable: %v %v", k, err)
	}
	if _, err := Kernel("sse2"); err == nil || !strings.Contains(err.Error(), "portable") {
		t.Errorf("an unknown kernel: %v", err)
	}
}
