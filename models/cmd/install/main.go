package main

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"

	"vigie/models"
)

func main() {
	if err := install(os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func install(args []string) error {
	if len(args) != 3 || args[0] != "models" && args[0] != "runtime" {
		return errors.New("usage: install models|runtime FROM TO")
	}
	from, to := args[1], args[2]
	if args[0] == "models" {
		return models.Install(from, to)
	}
	platform := runtime.GOOS + "/" + runtime.GOARCH
	lib, ok := models.LibraryFor(platform)
	if !ok {
		return fmt.Errorf("no build of the ONNX Runtime is known for %s", platform)
	}
	return models.InstallFile(lib.File, filepath.Join(from, filepath.FromSlash(lib.Path)), to)
}
