package transport

import (
	"context"
	"errors"
	"net"
	"net/netip"
	"syscall"

	"vigie/internal/texts"
	"vigie/watchlist"
)

// IsAddressMissing reports whether HOST:PORT names an IP address that this machine does not have. It looks no host name up.
func IsAddressMissing(hostPort string) bool {
	at, err := netip.ParseAddrPort(hostPort)
	if err != nil || at.Addr().IsLoopback() || at.Addr().IsUnspecified() {
		return false
	}
	probe, err := net.ListenUDP("udp", net.UDPAddrFromAddrPort(netip.AddrPortFrom(at.Addr(), 0)))
	if err == nil {
		probe.Close()
	}
	return errors.Is(err, syscall.EADDRNOTAVAIL)
}

// FindMissingAddress returns the host of the first HOST:PORT that is missing, or "".
func FindMissingAddress(hostPorts ...string) string {
	for _, hostPort := range hostPorts {
		if IsAddressMissing(hostPort) {
			host, _, _ := net.SplitHostPort(hostPort)
			return host
		}
	}
	return ""
}

// Loopback returns the same port on the loopback interface.
func Loopback(hostPort string) string {
	_, port, _ := net.SplitHostPort(hostPort)
	return net.JoinHostPort("127.0.0.1", port)
}

// ListenOnAddress opens a TCP port, also at an address that is missing.
func ListenOnAddress(ctx context.Context, hostPort string) (net.Listener, error) {
	return (&net.ListenConfig{Control: AllowMissingAddress}).Listen(ctx, "tcp", hostPort)
}

// AdviseOnAddress says what to do about a missing address that the configuration in file names.
func AdviseOnAddress(host, file string) watchlist.Advice {
	return texts.Get("setup.address_missing", host, file)
}
