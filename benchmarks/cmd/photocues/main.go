package main

import (
	"errors"
	"flag"
	"fmt"
	"hash/crc32"
	"os"
	"path/filepath"
)

func main() {
	if err := run(); err != nil {
		fmt.Fprintln(os.Stderr, "photocues:", err)
		os.Exit(1)
	}
}

func run() error {
	modelDir := flag.String("models", "var/models", "folder of the models")
	weights := flag.String("fit", "", "fit the weights, and write them to this file")
	flag.Parse()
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
	if *weights != "" {
		return fitModel(*modelDir, fitting, *weights)
	}
	return countCues(*modelDir, testing)
}
