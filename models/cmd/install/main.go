package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/url"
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
		return installDlib(from, to)
	}
	platform := runtime.GOOS + "/" + cmp.Or(os.Getenv("TARGET_ARCH"), runtime.GOARCH)
	lib, ok := models.LibraryFor(platform)
	if !ok {
		return fmt.Errorf("no build of the ONNX Runtime is known for %s", platform)
	}
	return models.InstallFile(lib.File, filepath.Join(from, filepath.FromSlash(lib.Path)), to)
}

func installDlib(from, to string) error {
	if from == "makers" {
		from = models.DlibURL
	}
	address, err := url.Parse(from)
	if err != nil || address.Scheme != "https" && address.Scheme != "http" {
		return models.InstallDlib(models.FolderSource(from), to)
	}
	fmt.Fprintln(os.Stderr, "downloading dlib's models from", address.Redacted())
	return models.InstallDlib(models.Download(context.Background(), address, os.Stderr), to)
}
