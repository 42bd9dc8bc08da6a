package models

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"vigie/internal/durable"
	"vigie/internal/wrap"
	"vigie/watchlist"
)

// RecommendedRecipe names the built-in recipe of the second encoder that a new node uses when it is installed.
const RecommendedRecipe = "reid-0095"

// Original is a model as its makers publish it, in OpenVINO's format. The recipe's model file is converted from it.
type Original struct {
	// URL is the address of the folder that holds both files.
	URL     string       `json:"url"`
	Graph   OriginalFile `json:"graph"`
	Weights OriginalFile `json:"weights"`
}

// OriginalFile is one file of an Original. Size is in bytes.
type OriginalFile struct {
	Name   string `json:"name"`
	Size   int64  `json:"size"`
	SHA256 string `json:"sha256"`
}

func (f OriginalFile) valid() bool {
	return plainName(f.Name) && f.Size > 0 && f.Size <= maxModelBytes && digestRE.MatchString(f.SHA256)
}

// Source opens a file of an Original by its name. place says where the file was looked for.
type Source func(name string) (content io.ReadCloser, place string, err error)

// FolderSource reads the files from dir, or from dir/FP16, where Intel's downloader leaves them.
func FolderSource(dir string) Source {
	return func(name string) (io.ReadCloser, string, error) {
		below := filepath.Join(dir, "FP16", name)
		if f, err := os.Open(below); err == nil {
			return f, below, nil
		}
		path := filepath.Join(dir, name)
		f, err := os.Open(path)
		if errors.Is(err, fs.ErrNotExist) {
			return nil, path, fmt.Errorf("%s is missing", path)
		}
		return f, path, err
	}
}

// InstallOriginal reads the recipe's original from a source, checks both files, and writes the converted model file
// into dir. Nothing is written unless the result has the recipe's digest.
func InstallOriginal(r Recipe, from Source, dir string) error {
	graph, err := r.Original.Graph.read(from)
	if err != nil {
		return err
	}
	weights, err := r.Original.Weights.read(from)
	if err != nil {
		return err
	}
	model, err := ConvertOpenVINO(graph, weights)
	if err != nil {
		return fmt.Errorf("convert %s: %w", r.Original.Graph.Name, err)
	}
	if sum := watchlist.Digest(model); sum != r.File.SHA256 || int64(len(model)) != r.File.Size {
		return fmt.Errorf("the converted model has %d bytes and SHA-256 %s, not the recipe's file.size and file.sha256", len(model), sum)
	}
	return writeModel(dir, r.File.Name, model)
}

// installFromSource checks a file that needs no conversion, and writes it into dir.
func installFromSource(f File, from Source, dir string) error {
	model, err := OriginalFile{Name: f.Name, Size: f.Size, SHA256: f.SHA256}.read(from)
	if err != nil {
		return err
	}
	return writeModel(dir, f.Name, model)
}

func writeModel(dir, name string, model []byte) error {
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return fmt.Errorf("install %s: %w", name, err)
	}
	return wrap.Errorf(durable.WriteFile(filepath.Join(dir, name), model, 0o644), "install %s", name)
}

// read returns the file's content if it has the right size and digest. It reads at most one byte beyond that size.
func (f OriginalFile) read(from Source) ([]byte, error) {
	content, place, err := from(f.Name)
	if err != nil {
		return nil, err
	}
	defer content.Close()
	b, err := io.ReadAll(io.LimitReader(content, f.Size+1))
	switch {
	case err != nil:
		return nil, fmt.Errorf("read %s: %w", place, err)
	case int64(len(b)) > f.Size:
		return nil, fmt.Errorf("%s has more than the published %d bytes", place, f.Size)
	case int64(len(b)) < f.Size:
		return nil, fmt.Errorf("%s has %d bytes instead of %d", place, len(b), f.Size)
	}
	if sum := watchlist.Digest(b); sum != f.SHA256 {
		return nil, fmt.Errorf("%s has SHA-256 %s instead of %s", place, sum, f.SHA256)
	}
	return b, nil
}
