package upkeep

import (
	"net"
	"strings"
	"testing"
)

func TestChooseHost(t *testing.T) {
	for addresses, want := range map[string]string{
		"127.0.0.1 ::1 fe80::1 169.254.0.9 10.1.0.1 2001:db8::1": "10.1.0.1",
		"127.0.0.1 10.1.0.1 192.168.8.2":                         "has 2 IPv4 addresses: 10.1.0.1, 192.168.8.2",
		"127.0.0.1":                                              "has 0 IPv4 addresses",
	} {
		var own []net.Addr
		for address := range strings.FieldsSeq(addresses) {
			own = append(own, &net.IPNet{IP: net.ParseIP(address)})
		}
		if host, err := chooseHost(own); host != want && (err == nil || !strings.Contains(err.Error(), want)) {
			t.Errorf("%s: %q, %v", addresses, host, err)
		}
	}
}
