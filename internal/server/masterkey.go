package server

import (
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"slices"

	"vigie/cluster/seal"
	"vigie/internal/hint"
)

// protectKeys seals the key files as node.master_key says.
func (s *server) protectKeys() error {
	source, files := s.conf.Node.MasterKey, []string{s.conf.Node.NodeKeyFile, s.conf.Node.ClusterKeyFile}
	for _, dir := range slices.Compact([]string{filepath.Dir(files[0]), filepath.Dir(files[1])}) {
		if err := CheckWritable(dir); err != nil {
			s.log.Warn("a key can't be replaced or sealed while the node may not write where its file is", "error", err, "do", hint.Of(err))
		}
	}
	if source == "" {
		return nil
	}
	for _, path := range files {
		changed, err := seal.Protect(path, source)
		if errors.Is(err, fs.ErrNotExist) && !errors.Is(err, seal.ErrNoMaster) {
			continue // openNode reports a missing key.
		} else if err != nil {
			return fmt.Errorf("seal the key files as node.master_key says: %w", err)
		}
		if changed && source != seal.Bare {
			s.log.Warn("a key file is sealed with the master key from now on; the disk has held it bare, so replace the key once: "+
				"'vigie cluster rotate node', 'vigie cluster rotate cluster'", "file", path, "master", source)
		}
	}
	return nil
}
