package engine

import (
	"strings"

	"vigie/index/face/kernel"
	"vigie/internal/hint"
)

// Kernel returns the search kernel that match.kernel names. "auto" is the fastest kernel that this CPU can run.
func Kernel(name string) (*kernel.Set, error) {
	if name == "auto" {
		return kernel.Best(), nil
	}
	k, err := kernel.ByName(name)
	if err != nil {
		return nil, hint.Wrap(err, "Set match.kernel to \"auto\", or to one that this CPU has.")
	}
	return k, nil
}

// KernelNames lists the kernels that this CPU can run, the fastest first.
func KernelNames() string {
	var names []string
	for _, k := range kernel.Available() {
		names = append(names, k.Name())
	}
	return strings.Join(names, ", ")
}
