package main

import (
	"context"
	"errors"
	"flag"
	"hash/crc32"
	"path/filepath"
)

// measureCues counts the photo cues on one half of the persons. With -fit it fits their weights on the other half.
// Each argument is a folder that holds <group>/<person>/<photo>.jpg.
func measureCues(ctx context.Context, f flags) error {
	var fitting, testing []string
	for _, dir := range flag.Args() {
		paths, err := filepath.Glob(filepath.Join(dir, "*", "*", "*.jpg"))
		if err != nil {
			return err
		}
		for _, path := range paths {
			person := filepath.Base(filepath.Dir(path))
			if crc32.ChecksumIEEE([]byte(person))%2 == 0 {
				fitting = append(fitting, path)
			} else {
				testing = append(testing, path)
			}
		}
	}
	if len(fitting) == 0 || len(testing) == 0 {
		return errors.New("too few photos: name folders that hold <group>/<person>/<photo>.jpg")
	}
	if f.fit != "" {
		return fitCues(f.models, fitting, f.fit)
	}
	return countCues(ctx, f, testing)
}
