package node

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"slices"

	"vigie/cluster/fsm"
	"vigie/cluster/store/blob"
	"vigie/cluster/store/seal"
	"vigie/index/biographic"
	"vigie/index/document"
	"vigie/index/face"
	"vigie/index/face/file"
	"vigie/index/face/kernel"
	"vigie/index/name"
	"vigie/index/text"
	"vigie/internal/hint"
	"vigie/models"
	"vigie/node/config"
	"vigie/node/search"
	"vigie/node/upkeep"
)

// The folders of the indexes' files within the data folder.
const (
	GalleryFolder       = "gallery"
	SecondGalleryFolder = "gallery-second"
	NamesFolder         = "names"
)

// openIndexes creates the derived indexes. The state machine fills them when the node opens.
func (n *Node) openIndexes(context.Context) error {
	if err := n.protectKeys(); err != nil {
		return err
	}
	n.key, _ = seal.Load(n.Config.Node.NodeKeyFile) // openNode reports a missing key.
	kernel, err := search.Kernel(n.Config.Match.Kernel)
	if err != nil {
		return err
	}
	n.Kernel = kernel.Name()
	n.Log.Info("the search kernel is chosen", "kernel", n.Kernel, "asked", n.Config.Match.Kernel, "this_cpu", search.KernelNames())
	if err := n.openGalleries(kernel); err != nil {
		return err
	}
	n.onStop(func() error { return n.Galleries.Each((*search.Manager).Close) })

	names := name.New()
	n.Names, n.names = names, persistNames(n.Config, n.key, names, n.Log)
	n.onStop(n.names.Close)
	if n.Texts, err = text.New(n.Log); err != nil {
		return fmt.Errorf("make the text index: %w", err)
	}
	n.onStop(n.Texts.Close)
	n.Documents = document.New()
	n.biographics = biographic.New()
	n.registerIndexMetrics()
	return nil
}

// openGalleries creates dlib's gallery and that of the second encoder. If the second encoder is off, its folder is
// removed, because nothing would take withdrawn faces out of those files any more.
func (n *Node) openGalleries(k *kernel.Set) (err error) {
	first := search.Options{
		Shipped: models.ShippedCalibration(),
		Earlier: models.EarlierCalibration(models.DlibModel),
		Model:   models.DlibModel,
		Gallery: face.Options{Kernel: k, MaxWaiting: n.Config.Match.MaxWaiting, History: uint64(n.Config.Match.History), Logger: n.Log},
		Dir:     filepath.Join(n.Config.Node.DataDir, GalleryFolder),
		Logger:  n.Log,
	}
	if n.key != nil {
		first.Key = n.key
	}
	second := first
	second.Dir = filepath.Join(n.Config.Node.DataDir, SecondGalleryFolder)
	if n.Second != nil {
		var calibration bytes.Buffer
		if err := n.Second.Calibration.Data().Write(&calibration); err != nil {
			return err
		}
		second.Shipped = calibration.Bytes()
		second.Model = n.Second.Calibration.Model()
		second.Earlier = nil
		if n.Config.Faces.Second.Calibration == "" {
			second.Earlier = models.EarlierCalibration(second.Model)
		}
		second.NoArchive = true
		second.Logger = n.Log.With("gallery", "second")
		first.Gallery.Elsewhere, second.Gallery.Elsewhere = second.Model, first.Model
		if n.Galleries.Second, err = search.NewManager(second); err != nil {
			return fmt.Errorf("the second encoder's gallery: %w", err)
		}
	} else if err := os.RemoveAll(second.Dir); err != nil {
		return fmt.Errorf("remove the gallery of a second encoder that is off: %w", err)
	}
	n.Galleries.First, err = search.NewManager(first)
	return err
}

// setCalibrationFiles lets the galleries load calibration files from the node's blob store.
func (n *Node) setCalibrationFiles(b *blob.Store) {
	for _, m := range n.Galleries.All() {
		m.SetFiles(b)
	}
}

// forgetFaces drops the faces that were gone by a raft index from the galleries.
func (n *Node) forgetFaces(ctx context.Context, index uint64) error {
	return n.Galleries.Each(func(m *search.Manager) error { return m.Forget(ctx, index) })
}

// resealIndexes rewrites the indexes' files under the current node key.
func (n *Node) resealIndexes(ctx context.Context) error {
	err := n.Galleries.Each(func(m *search.Manager) error { return m.Renew(ctx) })
	if n.names.persistent != nil {
		err = errors.Join(err, n.names.persistent.Renew(ctx))
	}
	return err
}

// nameIndex is the name index together with its file.
type nameIndex struct {
	index      *name.Index
	persistent *name.Keeper // persistent is nil if there is no node key.
}

// persistNames makes the name index save itself in DATA_DIR/names, sealed with the node's key, unless key is nil.
func persistNames(c *config.Config, key *seal.Key, x *name.Index, log *slog.Logger) nameIndex {
	k := nameIndex{index: x}
	if key != nil {
		k.persistent = name.Keep(x, file.NewDir(filepath.Join(c.Node.DataDir, NamesFolder), key), name.KeepOptions{Logger: log})
	}
	return k
}

// fsmIndex returns the index that the state machine must feed.
func (k nameIndex) fsmIndex() fsm.Index {
	if k.persistent == nil {
		return k.index
	}
	return k.persistent
}

// Close saves pending changes and closes the index.
func (k nameIndex) Close() error {
	if k.persistent == nil {
		return k.index.Close()
	}
	return k.persistent.Close()
}

// protectKeys seals the key files as node.master_key says.
func (n *Node) protectKeys() error {
	source, files := n.Config.Node.MasterKey, seal.Files(n.Config.Node.NodeKeyFile, n.Config.Node.ClusterKeyFile)
	for _, dir := range slices.Compact([]string{filepath.Dir(files[0]), filepath.Dir(files[1])}) {
		if err := upkeep.CheckWritable(dir); err != nil {
			n.Log.Warn("a key can't be replaced or sealed while the node may not write where its file is", "error", err, "do", hint.Of(err))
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
			n.Log.Warn("a key file is sealed with the master key from now on; the disk has held it bare, so replace the key once: "+
				"'vigie cluster rotate node', 'vigie cluster rotate cluster'", "file", path, "master", source)
		}
	}
	return nil
}
