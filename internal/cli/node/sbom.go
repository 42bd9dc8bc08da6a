package node

import (
	"bufio"
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"

	"github.com/CycloneDX/cyclonedx-go"

	"vigie/api/console"
	"vigie/models"
)

// writeSBOM writes the running program's software bill of materials as CycloneDX JSON: the Go modules and npm packages
// that are compiled in, the face models that it accepts, and the shared libraries that it has loaded.
func writeSBOM(w io.Writer, version string) error {
	info, ok := debug.ReadBuildInfo()
	if !ok {
		return fmt.Errorf("this program was built without its list of modules")
	}
	parts := listModules(info)
	pages, err := console.Packages()
	if err != nil {
		return err
	}
	for _, p := range pages {
		parts = append(parts, newComponent(cyclonedx.ComponentTypeLibrary, p.Name, p.Version, "pkg:npm/"+strings.Replace(p.Name, "@", "%40", 1),
			cyclonedx.HashAlgoSHA512, hex.EncodeToString(p.SHA512)))
	}
	for _, m := range models.Manifest() {
		parts = append(parts, newComponent(cyclonedx.ComponentTypeMachineLearningModel, m.Name, "", "", cyclonedx.HashAlgoSHA256, m.SHA256))
	}
	libraries, err := listLibraries("/proc/self/maps")
	if err != nil {
		return err
	}
	bom := cyclonedx.NewBOM()
	program := newComponent(cyclonedx.ComponentTypeApplication, "vigie", version, "", "", "")
	bom.Metadata = &cyclonedx.Metadata{Component: &program}
	parts = append(parts, libraries...)
	bom.Components = &parts
	if err := cyclonedx.NewBOMEncoder(w, cyclonedx.BOMFileFormatJSON).SetPretty(true).Encode(bom); err != nil {
		return fmt.Errorf("write the bill of materials: %w", err)
	}
	return nil
}

// newComponent describes a component. purl is the package URL without the version, and sum is "" if there is no
// digest.
func newComponent(kind cyclonedx.ComponentType, name, version, purl string, algo cyclonedx.HashAlgorithm, sum string) cyclonedx.Component {
	c := cyclonedx.Component{Type: kind, Name: name, Version: version, BOMRef: name + "@" + version}
	if purl != "" {
		c.PackageURL = purl + "@" + version
	}
	if sum != "" {
		c.Hashes = &[]cyclonedx.Hash{{Algorithm: algo, Value: sum}}
	}
	return c
}

// listModules lists the Go modules that are compiled in, and the standard library.
func listModules(info *debug.BuildInfo) []cyclonedx.Component {
	out := []cyclonedx.Component{
		newComponent(cyclonedx.ComponentTypeLibrary, "stdlib", strings.TrimPrefix(runtime.Version(), "go"), "pkg:golang/stdlib", "", ""),
	}
	for _, m := range info.Deps {
		if m.Replace != nil {
			m = m.Replace
		}
		out = append(out, newComponent(cyclonedx.ComponentTypeLibrary, m.Path, m.Version, "pkg:golang/"+m.Path, "", ""))
	}
	return out
}

// listLibraries lists this process's shared libraries from Linux's memory map. There are none without the face engine
// or on other systems.
func listLibraries(maps string) ([]cyclonedx.Component, error) {
	b, err := os.ReadFile(maps)
	if err != nil {
		return nil, nil //nolint:nilerr // not Linux
	}
	var files []string
	for lines := bufio.NewScanner(bytes.NewReader(b)); lines.Scan(); {
		if i := strings.IndexByte(lines.Text(), '/'); i > 0 && strings.Contains(filepath.Base(lines.Text()[i:]), ".so") {
			files = append(files, lines.Text()[i:])
		}
	}
	slices.Sort(files)
	var out []cyclonedx.Component
	for _, path := range slices.Compact(files) {
		b, err := os.ReadFile(path)
		if err != nil {
			return nil, fmt.Errorf("read a loaded library: %w", err)
		}
		sum := sha256.Sum256(b)
		name, version, _ := strings.Cut(filepath.Base(path), ".so")
		out = append(out, newComponent(cyclonedx.ComponentTypeLibrary, name, strings.TrimPrefix(version, "."), "", cyclonedx.HashAlgoSHA256,
			hex.EncodeToString(sum[:])))
	}
	return out, nil
}
