package config

import (
	"net"
	"net/netip"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"vigie/cluster/store/seal"
	"vigie/internal/lazyregexp"
)

// finding is one broken rule, identified by the dotted path of its key.
type finding struct{ path, detail string }

var (
	countryRE = lazyregexp.New(`^[A-Z]{3}$`)
	digestRE  = lazyregexp.New(`^[0-9a-f]{64}$`)
	nameRE    = lazyregexp.New(`^[A-Za-z0-9][A-Za-z0-9._-]{0,62}$`)
)

// check applies every rule to a resolved configuration.
func (c *Config) check() []finding {
	var out []finding
	add := func(bad bool, path, detail string) {
		if bad {
			out = append(out, finding{path, detail})
		}
	}
	add(!nameRE.MatchString(c.Node.Name), "node.name", "use 1 to 63 letters, digits, dots or dashes, such as dakar-1")
	add(len(c.Node.Post) > 100, "node.post", "at most 100 bytes")
	add(!slices.Contains([]string{"border_check", "second_line_check", "investigation", "test"}, c.Node.Purpose), "node.purpose",
		"use border_check, second_line_check, investigation or test")
	add(c.Node.Reason != "" && len(strings.TrimSpace(c.Node.Reason)) < 3 || len(c.Node.Reason) > 300, "node.reason",
		"use 3 to 300 bytes, or nothing")
	add(c.Node.DataDir == "", "node.data_dir", "name the folder for the node's data, such as /var/lib/vigie")
	add(c.Node.ClusterKeyFile == c.Node.NodeKeyFile, "node.node_key_file", "the node key and the cluster key need a file each")
	add((c.API.CertificateFile == "") != (c.API.KeyFile == ""), "api.key_file", "set both certificate_file and key_file, or neither")
	for _, proxy := range c.API.ListProxyRanges() {
		add(!proxy.IsValid(), "api.trusted_proxies", "use IP addresses or ranges, such as 127.0.0.1 or 10.42.0.0/16")
		add(proxy.Bits() == 0, "api.trusted_proxies", "a range of all addresses lets any client choose its own: name the proxies' network")
	}
	if err := seal.CheckSource(c.Node.MasterKey); err != nil {
		add(true, "node.master_key", err.Error())
	}
	add(c.Node.StopGrace.Std() < 0 || c.Node.StopGrace.Std() > 10*time.Minute, "node.stop_grace", "use 0s to 10m")
	add(c.Node.MaxDowntime.Std() < 10*time.Minute, "node.max_downtime", "use 10m or more")
	add(c.Node.MaxClockJump.Std() < time.Hour, "node.max_clock_jump", "use 1h or more; 9600h is 400 days")
	add(!countryRE.MatchString(c.Origin.Country), "origin.country",
		"give the ISO 3166-1 alpha-3 code of the country that owns the entries, such as SEN")
	add(strings.TrimSpace(c.Origin.Authority) == "" || len(c.Origin.Authority) > 200, "origin.authority",
		"name the authority that owns the entries, at most 200 bytes")
	add(!slices.Contains([]string{"lan", "regional", "satellite"}, c.Link.Profile), "link.profile", "use lan, regional or satellite")
	out = slices.Concat(out, c.checkAddresses(), c.Settings.check())
	if s := c.Faces.Second; s.On() {
		add(c.Faces.Engine == "off", "faces.second.recipe", "a second encoder needs faces.engine on")
		add(s.Dir == "", "faces.second.dir", "name the folder of the recipe's model file")
		add(s.LibrarySHA256 != "" && !digestRE.MatchString(s.LibrarySHA256), "faces.second.library_sha256",
			"give 64 small hexadecimal digits, or nothing for the known build")
	}
	add(!slices.Contains([]string{"on", "go-face", "off"}, c.Faces.Engine), "faces.engine", "use on, go-face or off")
	add(c.Faces.Workers < 0 || c.Faces.Workers > 64, "faces.workers", "use 0 (one per core) to 64")
	add(c.Faces.MaxQueue < 1 || c.Faces.MaxQueue > 10000, "faces.max_queue", "use 1 to 10000")
	add(c.Faces.MaxBytes < 64<<10 || c.Faces.MaxBytes > 64<<20, "faces.max_bytes", "use 65536 (64 KiB) to 67108864 (64 MiB)")
	add(c.Faces.MaxPixels < 1_000_000 || c.Faces.MaxPixels > 200_000_000, "faces.max_pixels", "use 1000000 to 200000000")
	add(!slices.Contains([]string{"auto", "avx512vnni", "avx2", "neon", "portable"}, c.Match.Kernel), "match.kernel",
		"use auto, avx512vnni, avx2, neon or portable")
	add(c.Match.MaxWaiting < 1 || c.Match.MaxWaiting > 10_000, "match.max_waiting", "use 1 to 10000")
	add(c.Match.History < 1 || c.Match.History > 100_000_000, "match.history", "use 1 to 100000000")
	for key, value := range c.stated {
		add(FindRow(key).IsSecret() && value != "", key, "no secret belongs in this file: give it to 'vigie settings set --file'")
	}
	add(!slices.Contains([]string{"debug", "info", "warn", "error"}, c.Log.Level), "log.level", "use debug, info, warn or error")
	add(c.Log.Format != "json" && c.Log.Format != "text", "log.format", "use json or text")
	return out
}

// checkOrigins checks the addresses of the console that the file lists. The domain may be the cluster's alone.
func (c *Config) checkOrigins() []finding {
	for _, origin := range c.SignIn.Origins {
		within := SignIn{Domain: c.SignIn.Domain}
		if u, err := url.Parse(origin); err == nil && within.Domain == "" {
			within.Domain = u.Hostname()
		}
		if !within.holdsOrigin(origin) {
			return []finding{{"sign_in.origins", "list addresses in the domain as browsers show them, such as https://vigie.example:8443"}}
		}
	}
	return nil
}

func (c *Config) checkAddresses() []finding {
	var out []finding
	for _, a := range []struct {
		path, addr string
		optional   bool
	}{
		{"listen.api", c.Listen.API, false},
		{"listen.cluster", c.Listen.Cluster, false},
		{"listen.metrics", c.Listen.Metrics, true},
		{"listen.partners", c.Listen.Partners, true},
	} {
		if _, ok := splitAddress(a.addr); !ok && !(a.optional && a.addr == "") {
			out = append(out, finding{a.path, "use ADDRESS:PORT, such as 127.0.0.1:8443"})
		}
	}
	for _, a := range []struct{ path, addr string }{{"advertise.api", c.Advertise.API}, {"advertise.cluster", c.Advertise.Cluster}} {
		host, ok := splitAddress(a.addr)
		switch ip := net.ParseIP(host); {
		case !ok:
			out = append(out, finding{a.path, "use HOST:PORT as the other nodes reach it"})
		case host == "" || ip != nil && ip.IsUnspecified():
			out = append(out, finding{a.path, "the node listens on all addresses: say HOST:PORT under which others reach it"})
		}
	}
	for name, addr := range c.Link.Moved {
		if host, ok := splitAddress(addr); !ok || host == "" {
			out = append(out, finding{"link.moved", "use NAME: HOST:PORT, the node's name and where it is reached now; " + name + " has none"})
		}
	}
	if c.Listen.API == c.Listen.Cluster && c.Listen.API != "" && !strings.HasSuffix(c.Listen.API, ":0") {
		out = append(out, finding{"listen.cluster", "the API and the cluster need an address each"})
	}
	for _, h := range c.Advertise.Hosts {
		if h == "" || strings.ContainsAny(h, "/: \t") && net.ParseIP(h) == nil {
			out = append(out, finding{"advertise.hosts", "list host names or IP addresses, without port or scheme"})
		}
	}
	return out
}

// splitAddress returns the host of HOST:PORT. ok reports whether the port is a number from 0 to 65535.
func splitAddress(addr string) (host string, ok bool) {
	host, p, err := net.SplitHostPort(addr)
	if err != nil {
		return "", false
	}
	n, err := strconv.Atoi(p)
	return host, err == nil && n >= 0 && n <= 65535
}

// ListProxyRanges returns TrustedProxies as ranges. A value that is neither an address nor a range gives an invalid one.
func (a API) ListProxyRanges() (ranges []netip.Prefix) {
	for _, text := range a.TrustedProxies {
		prefix, _ := netip.ParsePrefix(text)
		if address, err := netip.ParseAddr(text); err == nil {
			prefix = netip.PrefixFrom(address.Unmap(), address.Unmap().BitLen())
		}
		ranges = append(ranges, prefix.Masked())
	}
	return ranges
}
