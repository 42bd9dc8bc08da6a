package account

import "testing"

func TestUsableAddresses(t *testing.T) {
	for address, want := range map[string]bool{
		"192.0.2.1:8443": true, "[2001:db8::1]:8443": true, "rosso.example:8443": true,
		"": false, ":8443": false, "0.0.0.0:8443": false, "[::]:8443": false, "192.0.2.1:0": false,
		"127.0.0.1:8443": false, "localhost:8443": false,
	} {
		if got := isUsableAddress(address, "192.0.2.7"); got != want {
			t.Errorf("%q: %v", address, got)
		}
	}
}
