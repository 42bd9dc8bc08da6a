package upkeep

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"vigie/cluster/registry"
	"vigie/cluster/store/datadir"
	"vigie/cluster/store/seal"
	"vigie/index/face"
	"vigie/index/face/file"
	"vigie/node"
	"vigie/node/upkeep/offline"
	"vigie/watchlist"
)

// checkGalleries checks the face galleries' files against the registry. The files are a cache that the node rebuilds
// when it is outdated, so only changed bytes or wrong content count as damage.
func checkGalleries(
	ctx context.Context, paths datadir.Layout, key *seal.Key, reg *registry.Store, rep *offline.FsckReport,
) (n int, unit string, err error) {
	for _, name := range []string{node.GalleryFolder, node.SecondGalleryFolder} {
		for _, dir := range findGalleries(filepath.Join(string(paths), name)) {
			where, err := filepath.Rel(string(paths), dir)
			if err != nil {
				return n, "", err
			}
			if ctx.Err() != nil {
				return n, "", ctx.Err()
			}
			files, err := checkGallery(where, file.NewDir(dir, key), reg, rep)
			if n += files; err != nil {
				return n, "", err
			}
		}
	}
	return n, "segments", nil
}

// findGalleries lists the folders at or below root that hold files.
func findGalleries(root string) []string {
	var out []string
	isFile := func(e fs.DirEntry) bool { return !e.IsDir() }
	_ = filepath.WalkDir(root, func(path string, d fs.DirEntry, err error) error {
		if err != nil || !d.IsDir() {
			return nil // a folder that can't be read holds no gallery to check
		}
		if list, err := os.ReadDir(path); err == nil && slices.ContainsFunc(list, isFile) {
			out = append(out, path)
		}
		return nil
	})
	return out
}

func checkGallery(where string, d *file.Dir, reg *registry.Store, rep *offline.FsckReport) (segments int, err error) {
	in, err := face.InspectFiles(d)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		rep.Add(offline.GalleryUnused, where, 0, "the manifest or a file that it names is missing")
		return 0, nil
	case errors.Is(err, file.ErrVersion):
		rep.Add(offline.GalleryUnused, where, 0, "another version of the files")
		return 0, nil
	case errors.Is(err, file.ErrCorrupt):
		rep.Add(offline.GalleryDamaged, where, 0, "%v", err)
		return 0, nil
	case err != nil:
		return 0, err
	case reg == nil:
		return in.Segments, nil
	case in.Registry != reg.ID():
		rep.Add(offline.GalleryUnused, where, in.Applied, "derived from another registry file")
		return in.Segments, nil
	}
	index, _, _ := reg.Position()
	if in.Applied > index {
		rep.Add(offline.GalleryDiffers, where, in.Applied, "the files lie ahead of the registry, which is at %d", index)
	}
	if in.Applied != index {
		return in.Segments, nil // The gallery catches up with the registry at the next start.
	}
	missing, extra := compareGallery(&in, reg)
	if missing+extra > 0 {
		rep.AddCount(offline.GalleryDiffers, where, in.Applied, missing+extra, "%d entries lack photos, %d should not be there", missing, extra)
	}
	return in.Segments, nil
}

// compareGallery counts the active entries whose templates the files lack, and the entries in the files that are not
// active.
func compareGallery(in *face.Inspected, reg *registry.Store) (missing, extra int) {
	active := 0
	for e, err := range reg.Each() {
		if err != nil {
			return 0, 0 // The registry's own check reports this.
		}
		if e.Status != watchlist.StatusActive {
			continue
		}
		want := watchlist.Count(e.Faces, func(f watchlist.Face) bool { return f.Model == in.Model && len(f.Template) > 0 })
		have, known := in.Photos[e.ID]
		if known {
			active++
		}
		if have < want {
			missing++
		}
	}
	return missing, len(in.Photos) - active
}
