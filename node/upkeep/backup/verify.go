package backup

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"vigie/cluster/registry"
	"vigie/cluster/store/blob"
	"vigie/cluster/store/seal"
	"vigie/node/audit"
	"vigie/node/audit/evidence"
	"vigie/node/upkeep/offline"
	"vigie/watchlist"
)

// Verify restores a whole backup into a folder in tempDir ("" for the system's), sealed with a key that is
// forgotten, and checks that the state hash is the manifest's, that every blob is
// there that the state refers to, but for Manifest.Lacks, and that the audit log opens. events is the
// number of audit events. Damage that the node's logs had is no fault of the backup: ListGaps names it.
func Verify(a *Archive, tempDir string) (events uint64, err error) {
	tmp, err := os.MkdirTemp(tempDir, "vigie-verify-")
	if err != nil {
		return 0, fmt.Errorf("make a temporary folder: %w", err)
	}
	defer func() { err = errors.Join(err, os.RemoveAll(tmp)) }()
	key, err := seal.NewKey()
	if err != nil {
		return 0, err
	}
	reg, err := registry.Open(filepath.Join(tmp, "registry.db"), key)
	if err != nil {
		return 0, err
	}
	defer func() { err = errors.Join(err, reg.Close()) }()
	if err := reg.Replace(a.Records); err != nil {
		return 0, err
	}
	if _, _, hash := reg.Position(); hash != a.manifest.StateHash {
		return 0, fmt.Errorf("the restored state has another hash: %w", ErrDamaged)
	}
	return verifyFiles(a, reg, filepath.Join(tmp, "audit"))
}

func verifyFiles(a *Archive, reg *registry.Store, dir string) (events uint64, err error) {
	if err := os.Mkdir(dir, 0o700); err != nil {
		return 0, fmt.Errorf("make a temporary folder: %w", err)
	}
	have := map[watchlist.BlobID]struct{}{}
	var key []byte
	err = a.Rest(func(plain []byte) error {
		have[blob.Name(plain)] = struct{}{}
		return nil
	}, func(name string, b []byte) error {
		if name == offline.AuditKeyName {
			key = b
			return nil
		}
		path := filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
			return fmt.Errorf("make a temporary folder: %w", err)
		}
		return os.WriteFile(path, b, 0o600)
	})
	if err != nil {
		return 0, err
	}
	v, err := reg.View()
	if err != nil {
		return 0, err
	}
	need, err := refs(v)
	if err = errors.Join(err, v.Close()); err != nil {
		return 0, err
	}
	lacks := 0
	for id := range need {
		if _, ok := have[id]; !ok {
			lacks++
		}
	}
	if lacks != a.manifest.Lacks {
		return 0, fmt.Errorf("%d blobs that the state refers to are missing, the manifest says %d: %w", lacks, a.manifest.Lacks, ErrDamaged)
	}
	if a.manifest.AuditFiles == 0 {
		return 0, nil
	}
	k, err := seal.Parse(key)
	if err != nil {
		return 0, fmt.Errorf("the audit log's key: %w", ErrDamaged)
	}
	copies, err := evidence.ListFolders(filepath.Join(dir, evidence.BackupFolder))
	if err != nil {
		return 0, err
	}
	for _, name := range copies {
		if _, err := a.verifyLog(filepath.Join(dir, evidence.BackupFolder, name), "audit-copies/"+name, k); err != nil {
			return 0, err
		}
	}
	for name := earlierLog; ; name = filepath.Join(name, earlierLog) {
		if _, err := os.Stat(filepath.Join(dir, name)); err != nil {
			break
		}
		if _, err := a.verifyLog(filepath.Join(dir, name), name, k); err != nil {
			return 0, err
		}
	}
	rep, err := a.verifyLog(dir, "audit", k)
	if err == nil && rep.Segments == 0 {
		return 0, fmt.Errorf("nothing of the audit log opens with its key: %w", ErrDamaged)
	}
	return rep.Events, err
}

// verifyLog reads one audit log, and notes its damage under a name.
func (a *Archive) verifyLog(dir, name string, key *seal.Key) (audit.Report, error) {
	rep, err := audit.Verify(dir, key)
	damage := audit.ListDamage(err)
	if err != nil && len(damage) == 0 {
		return rep, fmt.Errorf("%s: %w", name, err)
	}
	for _, place := range damage {
		a.gaps = append(a.gaps, name+": "+place.Reason)
	}
	return rep, nil
}
