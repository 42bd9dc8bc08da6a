package console

import (
	_ "embed"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
)

//go:embed web/package-lock.json
var lock []byte

// Package is an npm package that the console's pages are made of.
type Package struct {
	// Name is as npm has it, such as @jridgewell/remapping.
	Name, Version string
	// SHA512 is the digest of its archive, 64 bytes.
	SHA512 []byte
}

// Packages lists what is built into the pages, by name; none when there is only the notice.
func Packages() ([]Package, error) {
	if _, err := pages.Open("pages/app/index.html"); err != nil {
		return nil, nil // built without npm
	}
	return locked(lock)
}

// locked reads the packages of a package-lock.json that are not for development alone.
func locked(b []byte) ([]Package, error) {
	var l struct {
		Packages map[string]struct {
			Version, Integrity string
			Dev                bool
		}
	}
	if err := json.Unmarshal(b, &l); err != nil {
		return nil, fmt.Errorf("read the console's packages: %w", err)
	}
	var out []Package
	for at, p := range l.Packages {
		i := strings.LastIndex(at, "node_modules/")
		if i < 0 || p.Dev {
			continue
		}
		sum, err := base64.StdEncoding.DecodeString(strings.TrimPrefix(p.Integrity, "sha512-"))
		if err != nil || len(sum) != 64 {
			return nil, fmt.Errorf("the console's package %s has no SHA-512", at)
		}
		out = append(out, Package{Name: at[i+len("node_modules/"):], Version: p.Version, SHA512: sum})
	}
	slices.SortFunc(out, func(a, b Package) int { return strings.Compare(a.Name+"@"+a.Version, b.Name+"@"+b.Version) })
	return out, nil
}
