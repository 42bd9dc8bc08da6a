package main

import (
	"context"
	"io"
	"os"

	"vigie/cmd/internal/cli"
	"vigie/cmd/internal/cli/root"
)

// version is the release that this tree leads to. The Makefile reads it here, and has the linker replace it with what git says.
var version = "v2.0.0"

func main() {
	os.Exit(Run(root.WatchSignals(), os.Args[1:], os.Stdin, os.Stdout, os.Stderr, os.Getenv))
}

// Run runs vigie with args (without the program's name) and returns the exit
// code. It reads and writes the given streams only, asks getenv for the
// environment, and returns soon after ctx ends.
func Run(ctx context.Context, args []string, stdin io.Reader, stdout, stderr io.Writer, getenv func(string) string) int {
	return root.Run(ctx, &cli.Env{In: stdin, Out: stdout, Err: stderr, Getenv: getenv, Version: version}, args)
}
