package account

import "testing"

func TestAClaimFindsItsServiceInAnySpelling(t *testing.T) {
	services := map[string]string{"police": "", "douanes": "Douanes", "a-b": "First", "ab": "Second"}
	for claim, want := range map[string]bool{"police": true, "DOUANES": true, "ab": true, "Police": false, "A B": false, "douane": false} {
		if service, ok := findService(services, claim); ok != want {
			t.Errorf("%s: %q, %v", claim, service, ok)
		}
	}
}
