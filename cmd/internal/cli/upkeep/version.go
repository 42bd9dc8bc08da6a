package upkeep

import (
	"bufio"
	"bytes"
	"cmp"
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
	"github.com/spf13/cobra"

	"vigie/api/console"
	"vigie/cmd/internal/cli"
	"vigie/models"
	"vigie/node/search"
)

// VersionCmd returns the command 'vigie version'.
func VersionCmd(env *cli.Env) *cobra.Command {
	bill := false
	cmd := &cobra.Command{
		Use: "version", Short: "Print the version and what is compiled in", Args: cli.NoArgs,
		Long: `With --sbom it prints the software bill of materials of this program (CycloneDX, JSON): Go
modules, packages of the console, face models and loaded libraries. Compare it with a list
of known vulnerabilities after each upgrade, and whenever a new vulnerability is announced.`,
		Example: "  vigie version\n  vigie version --sbom >vigie.cdx.json",
		RunE: func(*cobra.Command, []string) error {
			if bill {
				return writeSBOM(env.Out, env.Build().Version)
			}
			b := env.Build()
			return env.Emit(b, func(w io.Writer) {
				cli.Row(w, "vigie", b.Version)
				cli.Row(w, "revision", cli.Dash(b.Revision))
				cli.Row(w, "go", b.Go+" "+b.Platform)
				engine := "yes"
				if !b.FaceEngine {
					engine = "no (built with the tag nodlib)"
				}
				cli.Row(w, "face engine", engine)
			})
		},
	}
	cmd.Flags().BoolVar(&bill, "sbom", false, "print the software bill of materials")
	return cmd
}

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
	recommended, err := models.OpenRecipe(models.RecommendedRecipe)
	if err != nil {
		return err
	}
	for _, m := range append(models.Manifest(), recommended.File, models.Detector()) {
		parts = append(parts, newComponent(cyclonedx.ComponentTypeMachineLearningModel, m.Name, "", "", cyclonedx.HashAlgoSHA256, m.SHA256))
	}
	if lib, err := search.RuntimeLibrary(); err == nil { // Only the face worker loads it, so the memory map does not show it.
		parts = append(parts, newComponent(cyclonedx.ComponentTypeLibrary, "onnxruntime", models.RuntimeVersion,
			"pkg:npm/onnxruntime-node", cyclonedx.HashAlgoSHA256, lib.File.SHA256))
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
		m = cmp.Or(m.Replace, m)
		out = append(out, newComponent(cyclonedx.ComponentTypeLibrary, m.Path, m.Version, "pkg:golang/"+m.Path, "", ""))
	}
	return out
}

// listLibraries lists this process's shared libraries from Linux's memory map. There are none without the face engine
// or on other systems.
func listLibraries(maps string) ([]cyclonedx.Component, error) {
	b, err := os.ReadFile(maps)
	if err != nil {
		return nil, nil // not Linux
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
