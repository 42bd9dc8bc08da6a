package upkeep

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"vigie/cmd/internal/cli"
	"vigie/internal/hint"
	"vigie/node/upkeep/backup"
)

// readFileSize returns 0 for anything but a plain file.
func readFileSize(path string) int64 {
	if info, err := os.Stat(path); err == nil && info.Mode().IsRegular() {
		return info.Size()
	}
	return 0
}

// openSource opens the backup to restore: a file, the newest backup at a destination, or the one whose name ends a destination's path.
func openSource(ctx context.Context, env *cli.Env, source, secretFile string) (io.ReadCloser, error) {
	var secret []byte
	var err error
	if strings.Contains(source, "://") {
		if secretFile == "" {
			return nil, cli.Usagef("--secret-file is required: a file with the destination's password or key, or - for standard input")
		}
		if secret, err = env.ReadText(secretFile); err != nil {
			return nil, fmt.Errorf("--secret-file: %w", err)
		}
	} else if info, errStat := os.Stat(source); errStat != nil || !info.IsDir() {
		return os.Open(source)
	} else if source, err = filepath.Abs(source); err != nil {
		return nil, err
	}
	d, err := backup.ParseDestination(source, string(secret))
	if err != nil {
		return nil, cli.Usagef("the destination: %v", err)
	}
	if folder, name := path.Split(d.Path); d.Scheme != "" && strings.HasSuffix(name, ".vigie") {
		d.Path = path.Clean(folder)
		return d.Open(ctx, name), nil
	}
	files, err := d.List(ctx)
	if err != nil {
		return nil, err
	}
	name, err := chooseNewest(files)
	if err != nil {
		return nil, err
	}
	env.Note("restoring %s, the newest backup there; to take another, add its name to the path", name)
	return d.Open(ctx, name), nil
}

// chooseNewest refuses to choose between the backups of several clusters, because one of them may be a drill.
func chooseNewest(files []backup.File) (string, error) {
	var prefixes, newest []string
	for _, f := range files {
		if !slices.Contains(prefixes, f.Prefix()) {
			prefixes, newest = append(prefixes, f.Prefix()), append(newest, f.Name)
		}
	}
	switch len(newest) {
	case 0:
		return "", hint.Wrap(errors.New("no backup lies there"), "Give the same folder as the setting backup.to had.")
	case 1:
		return newest[0], nil
	}
	return "", hint.Wrap(cli.Usagef("backups of several clusters or nodes lie there. The newest of each: %s", strings.Join(newest, ", ")),
		"Add the name of the right one to the path.")
}
