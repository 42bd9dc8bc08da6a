package backup

import (
	"archive/tar"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"filippo.io/age"

	"vigie/cluster"
	"vigie/cluster/fsm"
	"vigie/cluster/registry"
	"vigie/cluster/store/blob"
	"vigie/cluster/store/datadir"
	"vigie/cluster/store/seal"
	"vigie/internal/wrap"
	"vigie/node/audit"
	"vigie/node/audit/evidence"
	"vigie/node/stop"
	"vigie/node/upkeep/offline"
	"vigie/watchlist"
)

// Options says what to back up. Dir is the data folder of a node.
type Options struct {
	Dir string
	// NodeKeyFile and ClusterKeyFile are as in cluster.Config.
	NodeKeyFile, ClusterKeyFile string
	// Version is the program's, for the manifest; Now the time of the backup.
	Version string
	Now     time.Time
	// Lacking, when not nil, allows a backup without the blobs that are missing or damaged here, and
	// is told of each with a record that refers to it: an entry's id, or what else it is.
	Lacking func(record string, id watchlist.BlobID)
}

// Write makes a backup of a stopped node for the recipients. It changes nothing in the folder and keeps
// a node from starting on it meanwhile. The error wraps datadir.ErrInUse when the node
// runs, and watchlist.ErrNotFound or blob.ErrCorrupt when a blob that the registry
// refers to is not whole here, unless Options.Lacking is set.
func Write(ctx context.Context, opt Options, w io.Writer, recipients ...age.Recipient) (m Manifest, err error) {
	release, err := datadir.Hold(datadir.Layout(opt.Dir))
	if err != nil {
		return m, fmt.Errorf("back up: %w", err)
	}
	defer func() { err = errors.Join(err, release()) }()
	paths := datadir.Layout(opt.Dir)
	nodeFile, clusterFile := cluster.KeyFiles(opt.Dir, opt.NodeKeyFile, opt.ClusterKeyFile)
	key, err := seal.Load(nodeFile)
	if err != nil {
		return m, fmt.Errorf("node key: %w", err)
	}
	clusterKey, err := seal.Load(clusterFile)
	if err != nil {
		return m, fmt.Errorf("cluster key: %w", err)
	}
	id, err := offline.ReadIdentity(opt.Dir, key, clusterKey)
	if err != nil {
		return m, err
	}
	reg, err := registry.OpenReadOnly(paths.Registry(), key)
	if err != nil {
		return m, err
	}
	defer func() { err = errors.Join(err, reg.Close()) }()
	src := source{
		node: id.Node, name: id.Name, current: id.Current, registry: reg, auditKey: key,
		readBlob: func(_ context.Context, id watchlist.BlobID) ([]byte, error) { return blob.Read(paths.Blobs(), key, id) },
	}
	if src.audit, err = audit.ListFiles(paths.Audit()); err != nil {
		return m, err
	}
	if src.copies, err = evidence.ListFiles(datadir.Layout(opt.Dir).AuditCopies()); err != nil {
		return m, err
	}
	members, err := reg.Members()
	if err != nil {
		return m, err
	}
	others := slices.DeleteFunc(members, func(m watchlist.Member) bool { return m.ID == id.Node })
	if src.travellers, err = stop.NewStoppedExporter(datadir.Layout(opt.Dir).Referrals(), key, others); err != nil {
		return m, err
	}
	err = encrypt(w, recipients, func(plain io.Writer) (err error) {
		m, err = writeArchive(ctx, opt, src, plain)
		return err
	})
	return m, err
}

// encrypt writes what write yields to w, as an age file.
func encrypt(w io.Writer, recipients []age.Recipient, write func(plain io.Writer) error) error {
	sealed, err := age.Encrypt(w, recipients...)
	if err != nil {
		return fmt.Errorf("encrypt: %w", err)
	}
	if err := write(sealed); err != nil {
		return err
	}
	return wrap.Error(sealed.Close(), "write backup")
}

// writer writes one archive.
type writer struct {
	opt Options
	src source
	tar *tar.Writer
	// evidence is set by writeState: see listEvidence.
	evidence keptTravellers
}

// writeArchive writes the tar that is inside a backup.
func writeArchive(ctx context.Context, opt Options, src source, w io.Writer) (m Manifest, err error) {
	m = Manifest{Format: Format, Version: opt.Version, Node: src.node, Name: src.name, Taken: opt.Now.UTC(), Current: src.current.UTC()}
	if added, err := src.addEarlierLogs(opt); err != nil {
		return m, err
	} else if added {
		m.Format = formatEarlierLogs
	}
	if len(src.copies) > 0 {
		m.Format, src.audit = formatCopies, append(src.audit, src.copies...)
	}
	b := &writer{opt: opt, src: src, tar: tar.NewWriter(w)}
	blobs, err := b.writeState(ctx, &m)
	if err != nil {
		return m, err
	}
	if err := b.files(ctx, blobs); err != nil {
		return m, err
	}
	if err := b.writeTravellers(ctx); err != nil {
		return m, err
	}
	if err := b.tar.Close(); err != nil {
		return m, fmt.Errorf("write backup: %w", err)
	}
	return m, nil
}

// writeState completes the manifest, writes it and the state of one moment, and returns the blobs that must follow.
func (b *writer) writeState(ctx context.Context, m *Manifest) (blobs []watchlist.BlobID, err error) {
	v, err := b.src.registry.View()
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, v.Close()) }()
	wanted, err := refs(v)
	if err != nil {
		return nil, err
	}
	if m.Lacks, err = b.leaveOut(ctx, wanted); err != nil {
		return nil, err
	}
	now, err := v.Clock() // A machine's clock that is years ahead must not leave evidence out.
	if err != nil {
		return nil, err
	}
	if b.evidence, err = listEvidence(v, now); err != nil {
		return nil, err
	}
	hasIndex := slices.ContainsFunc(b.src.audit, func(f audit.File) bool { return strings.Contains(f.Name, prefixIndex) })
	if len(b.evidence.records) > 0 || hasIndex {
		m.Format = formatTravellers
	}
	key, err := seal.NewKey()
	if err != nil {
		return nil, err
	}
	setup, err := registry.Cluster.Get(v)
	if err != nil {
		return nil, err
	}
	st := v.State()
	m.Cluster, m.Origin, m.Blobs, m.AuditFiles = setup.ClusterID, setup.Origin, len(wanted), len(b.src.audit)
	m.Index, m.Term, m.StateHash, m.Records, m.Entries = st.Index, st.Term, st.Hash.String(), st.Records, st.Entries
	if m.StateKey, err = key.Marshal(); err != nil {
		return nil, err
	}
	text, err := json.MarshalIndent(m, "", "  ")
	if err != nil {
		return nil, fmt.Errorf("write manifest: %w", err)
	}
	if err := b.file(nameManifest, text); err != nil {
		return nil, err
	}
	state := &pieces{b: b}
	if err := fsm.WriteSnapshot(state, key, v); err != nil {
		return nil, err
	}
	return slices.Sorted(maps.Keys(wanted)), state.flush()
}

// leaveOut takes the blobs that are not whole here out of those wanted, if that is allowed, and
// counts them.
func (b *writer) leaveOut(ctx context.Context, wanted map[watchlist.BlobID]string) (n int, err error) {
	if b.opt.Lacking == nil {
		return 0, nil
	}
	for _, id := range slices.Sorted(maps.Keys(wanted)) {
		_, err := b.src.readBlob(ctx, id)
		if ctx.Err() != nil {
			return 0, fmt.Errorf("back up: %w", ctx.Err())
		}
		if err != nil {
			b.opt.Lacking(wanted[id], id)
			delete(wanted, id)
			n++
		}
	}
	return n, nil
}

// files writes the blobs and the audit logs.
func (b *writer) files(ctx context.Context, blobs []watchlist.BlobID) error {
	for _, id := range blobs {
		if err := ctx.Err(); err != nil {
			return fmt.Errorf("back up: %w", err)
		}
		plain, err := b.src.readBlob(ctx, id)
		if err != nil {
			return err
		}
		if err := b.file(prefixBlob+string(id), plain); err != nil {
			return err
		}
	}
	for _, f := range b.src.audit {
		content, err := f.Read()
		if err != nil {
			return err
		}
		if err := b.file(prefixAudit+f.Name, content); err != nil {
			return err
		}
	}
	key, err := b.src.auditKey.Marshal()
	if err != nil {
		return err
	}
	return b.file(prefixAudit+offline.AuditKeyName, key)
}

func (b *writer) file(name string, content []byte) error {
	h := &tar.Header{Typeflag: tar.TypeReg, Name: name, Mode: 0o600, Size: int64(len(content)), ModTime: b.opt.Now, Format: tar.FormatPAX}
	if err := b.tar.WriteHeader(h); err != nil {
		return fmt.Errorf("write backup: %w", err)
	}
	_, err := b.tar.Write(content)
	return wrap.Error(err, "write backup")
}

// pieces cuts a stream into files of the archive, whose sizes must be known.
type pieces struct {
	b   *writer
	n   int
	buf []byte
}

// Write implements io.Writer.
func (p *pieces) Write(b []byte) (int, error) {
	p.buf = append(p.buf, b...)
	for len(p.buf) >= piece {
		if err := p.put(p.buf[:piece]); err != nil {
			return 0, err
		}
		p.buf = slices.Clone(p.buf[piece:])
	}
	return len(b), nil
}

func (p *pieces) put(b []byte) error {
	name := fmt.Sprintf("%s%06d", prefixState, p.n)
	p.n++
	return p.b.file(name, b)
}

func (p *pieces) flush() error {
	if len(p.buf) == 0 {
		return nil
	}
	return p.put(p.buf)
}

// refs gives the blobs that the registry refers to, each with a record that does. An edge post has
// few of its home's photos, and can fetch them again.
func refs(v *registry.View) (map[watchlist.BlobID]string, error) {
	out := map[watchlist.BlobID]string{}
	_, err := registry.Home.Get(v)
	if err != nil && !errors.Is(err, watchlist.ErrNotFound) {
		return nil, err
	}
	post := err == nil
	own, err := registry.Cluster.Get(v)
	if err != nil && !errors.Is(err, watchlist.ErrNotFound) {
		return nil, err
	}
	for r, err := range v.RecordsWithBlobs() {
		if err != nil {
			return nil, err
		}
		ids, absent := registry.Blobs(r, own.Origin.Country)
		name, entry := r.Bucket, r.Bucket == registry.BucketEntries
		if absent || post && entry {
			continue // they may be gone, or never have been here
		}
		if entry {
			name = string(r.Key)
		}
		for _, id := range ids {
			if out[id] == "" { // entries come first
				out[id] = name
			}
		}
	}
	return out, nil
}
