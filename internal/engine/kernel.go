package engine

import (
	"strings"

	"vigie/index/face/kernel"
	"vigie/internal/hint"
)

// Kernel gives the kernel that match.kernel asks for; "auto" is the fastest
// that this CPU can run.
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

// KernelNames lists what this CPU can run, the fastest first.
func KernelNames() string {
	var names []string
	for _, k := range kernel.Available() {
		names = append(names, k.Name())
	}
	return strings.Join(names, ", ")
}
