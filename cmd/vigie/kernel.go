package main

import (
	"strings"

	"vigie/index/face/kernel"
)

// searchKernel gives the kernel that match.kernel asks for; "auto" is the fastest
// that this CPU can run.
func searchKernel(name string) (*kernel.Set, error) {
	if name == "auto" {
		return kernel.Best(), nil
	}
	k, err := kernel.ByName(name)
	if err != nil {
		return nil, withHint(err, "Set match.kernel to \"auto\", or to one that this CPU has.")
	}
	return k, nil
}

// kernelNames lists what this CPU can run, the fastest first.
func kernelNames() string {
	var names []string
	for _, k := range kernel.Available() {
		names = append(names, k.Name())
	}
	return strings.Join(names, ", ")
}
