package feedserve

import (
	"bytes"
	"cmp"
	"errors"
	"io"

	"golang.org/x/mod/sumdb/note"

	"vigie/cluster/received"
	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/feed"
)

// Export writes a container for a courier: what the recipient (feed.ID.To) needs to go on from its
// first from leaves, or with from 0 the whole state. It gives the size that the partner
// then has. The file also says how far the partner's own feed was verified here and, for a
// partner that has lost the end of it and has lost leaves left, what it had beyond them; 0 for
// none. Server.WriteFile adds disclosures and photos.
func Export(reg *registry.Store, to string, from, lost uint64, w io.Writer) (size uint64, err error) {
	err = openExport(reg, to, func(n *moment) error {
		size = n.f.Size
		out, err := n.exportList(watchlist.CourierOrder{From: from, LostAfter: lost, IsFirst: true}, w)
		if err != nil {
			return err
		}
		return out.Close()
	})
	return size, err
}

// openExport runs write on the present moment of the feed to a recipient.
func openExport(reg *registry.Store, to string, write func(*moment) error) (err error) {
	codec, err := feed.NewCodec()
	if err != nil {
		return err
	}
	// A mirror of its own: a long file holds up no partner.
	feeds, err := registry.Feeds.List(reg)
	if err != nil {
		return err
	}
	f, err := findFeedTo(feeds, to)
	if err != nil {
		return err
	}
	n, err := newMoment(reg, codec, f.ID, newMirror(f.LogID()))
	if err != nil {
		return err
	}
	defer func() {
		if cerr := n.close(); err == nil {
			err = cerr
		}
	}()
	if n.policy != nil {
		return errUnfinished // the file would miss what is still held back
	}
	return write(n)
}

// exportList begins a file, and writes all its parts but disclosures and photos.
func (n *moment) exportList(order watchlist.CourierOrder, w io.Writer) (*feed.ContainerWriter, error) {
	head, err := n.listHeadParts(order)
	if err != nil {
		return nil, err
	}
	out, err := feed.NewContainerWriter(w)
	if err != nil {
		return nil, err
	}
	if err := addParts(out, head...); err != nil {
		return nil, err
	}
	if order.From > 0 {
		err = n.exportFrames(out, order.From)
	} else {
		err = n.exportState(out)
	}
	if err == nil && n.f.ID.Post() == "" {
		err = n.exportBack(out, order.LostAfter)
	}
	return out, err
}

// listHeadParts returns the parts of a file up to its revocations.
func (n *moment) listHeadParts(order watchlist.CourierOrder) ([]part, error) {
	// A partner beyond the reach of the leaves' hashes goes by this one proof. It is most likely at the size that it has confirmed.
	proved := order.From
	if confirmed := n.f.CountHeld(n.f.FindConfirmed()); proved == 0 && !order.IsFirst && confirmed >= n.trim.Size {
		proved = min(confirmed, n.f.Size)
	}
	proof, errProof := n.proof(proved, n.f.Size)
	signer, cert, errSigner := n.signer()
	key, errKey := n.key()
	checkpoint, errCheckpoint := n.checkpoint()
	if err := cmp.Or(errProof, errSigner, errKey, errCheckpoint); err != nil {
		return nil, err
	}
	supplements, err := n.listSupplements(order.From, signer)
	if err != nil {
		return nil, err
	}
	parts := []part{{feed.PartCertificate, cert}, {feed.PartKey, key}, {feed.PartCheckpoint, checkpoint}}
	// The supplements travel as proofs, and the last proof is the real one.
	for _, b := range append(supplements, feed.JoinHashes(proof)) {
		parts = append(parts, part{feed.PartConsistency, b})
	}
	sets, err := n.listRevocationSets(order.From)
	for _, set := range sets {
		parts = append(parts, part{feed.PartRevocations, set})
	}
	return parts, err
}

// maxLeafHashes is how many steps a partner may have missed without having said where it stands. Their hashes take 4 MiB.
const maxLeafHashes = 1 << 17

// listSupplements returns the leaves' hashes, and the version that this cluster reads.
func (n *moment) listSupplements(from uint64, signer note.Signer) ([][]byte, error) {
	first := max(from, n.trim.Size, n.f.Size-min(n.f.Size, maxLeafHashes))
	frontier, errFrontier := feed.Frontier(n.m.tree, first)
	leaves, errLeaves := hashes(n.v, &n.f, first, n.f.Size-first)
	level, errLevel := registry.Level.Get(n.v)
	reader, errReader := feed.SignReader(n.f.ID, received.BodyVersion(level), signer)
	parts := [][]byte{feed.LeafHashes{From: first, Frontier: frontier, Hashes: leaves}.Encode(), reader}
	return parts, errors.Join(errFrontier, errLeaves, errLevel, errReader)
}

// listRevocationSets returns all the sets from a leaf on.
func (n *moment) listRevocationSets(from uint64) (sets [][]byte, err error) {
	for {
		set, next, err := n.revocations(from, n.f.Size)
		sets = append(sets, set)
		if err != nil || next == 0 {
			return sets, err
		}
		from = next
	}
}

type part struct {
	kind  feed.PartType
	bytes []byte
}

func addParts(out *feed.ContainerWriter, parts ...part) error {
	for _, p := range parts {
		if err := out.Add(p.kind, p.bytes); err != nil {
			return err
		}
	}
	return nil
}

func (n *moment) exportFrames(out *feed.ContainerWriter, from uint64) error {
	for from < n.f.Size {
		b, end, err := n.frame(from, n.f.Size)
		if err != nil {
			return err
		}
		if err := out.Add(feed.PartFrame, b); err != nil {
			return err
		}
		if end < n.f.Size {
			proof, err := n.proof(end, n.f.Size)
			if err != nil {
				return err
			}
			if err := out.Add(feed.PartFrameProof, feed.JoinHashes(proof)); err != nil {
				return err
			}
		}
		from = end
	}
	return nil
}

// exportState leaves out the buckets that the table shows to be empty.
func (n *moment) exportState(out *feed.ContainerWriter) error {
	frontier, err := feed.Frontier(n.m.tree, n.f.Size)
	if err != nil {
		return err
	}
	table := n.m.live.Table()
	if err := addParts(out, part{feed.PartFrontier, feed.JoinHashes(frontier)}, part{feed.PartTable, table}); err != nil {
		return err
	}
	empty := feed.BucketHash(nil)
	for b := range feed.Buckets {
		if bytes.Equal(table[b*32:(b+1)*32], empty) {
			continue
		}
		box, _, err := n.bucket(b, n.f.Size)
		if err != nil {
			return err
		}
		if err := out.Add(feed.PartBucket, box); err != nil {
			return err
		}
	}
	return nil
}
