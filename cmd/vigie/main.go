package main

import (
	"os"

	"vigie/cmd/internal/cli/root"
)

// version is the release that this tree leads to. The Makefile reads it here, and has the linker replace it with what git says.
var version = "v1.3.0"

func main() {
	os.Exit(root.Main(version))
}
