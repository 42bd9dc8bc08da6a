package feedserve

import (
	"bytes"
	"io"

	"vigie/cluster/feed"
	"vigie/cluster/registry"
)

// Export writes a container for a courier: what the recipient (feed.ID.To) needs to go on from its
// first from leaves, or with from 0 the whole state. It gives the size that the partner
// then has. The file also says how far the partner's own feed was verified here and, for a
// partner that has lost the end of it and has lost leaves left, what it had beyond them; 0 for
// none.
func Export(reg *registry.Store, to string, from, lost uint64, w io.Writer) (size uint64, err error) {
	codec, err := feed.NewCodec()
	if err != nil {
		return 0, err
	}
	// A mirror of its own: a long file holds up no partner.
	feeds, err := reg.Feeds()
	if err != nil {
		return 0, err
	}
	f, err := findFeedTo(feeds, to)
	if err != nil {
		return 0, err
	}
	n, err := newMoment(reg, codec, f.ID, newMirror(f.LogID()))
	if err != nil {
		return 0, err
	}
	defer func() {
		if cerr := n.close(); err == nil {
			err = cerr
		}
	}()
	switch {
	case from > n.f.Size:
		return 0, errBehind
	case n.policy != nil:
		return 0, errUnfinished // the file would miss what is still held back
	}
	out, err := feed.NewContainerWriter(w)
	if err != nil {
		return 0, err
	}
	if err := n.exportHead(out, from); err != nil {
		return 0, err
	}
	if from > 0 {
		err = n.exportFrames(out, from)
	} else {
		err = n.exportState(out)
	}
	if err == nil && n.f.ID.Post() == "" {
		err = n.exportBack(out, lost)
	}
	if err != nil {
		return 0, err
	}
	return n.f.Size, out.Close()
}

func (n *moment) exportHead(out *feed.ContainerWriter, from uint64) error {
	_, cert, err := n.signer()
	if err != nil {
		return err
	}
	key, err := n.key()
	if err != nil {
		return err
	}
	checkpoint, err := n.checkpoint()
	if err != nil {
		return err
	}
	proof, err := n.proof(from, n.f.Size)
	if err != nil {
		return err
	}
	parts := []part{{feed.PartCertificate, cert}, {feed.PartKey, key}, {feed.PartCheckpoint, checkpoint}}
	if n.f.BodyVersion() >= feed.BodiesV4 {
		sets, err := n.listRevocationSets(from, true)
		if err != nil {
			return err
		}
		// An older release refuses an unknown type of part, but passes over every proof before the last.
		for _, set := range sets {
			if feed.HasEnds(set) {
				parts = append(parts, part{feed.PartConsistency, set})
			}
		}
	}
	parts = append(parts, part{feed.PartConsistency, feed.JoinHashes(proof)})
	sets, err := n.listRevocationSets(from, false)
	if err != nil {
		return err
	}
	for _, set := range sets {
		parts = append(parts, part{feed.PartRevocations, set})
	}
	return addParts(out, parts...)
}

// listRevocationSets returns all the sets from a leaf on.
func (n *moment) listRevocationSets(from uint64, withEnds bool) (sets [][]byte, err error) {
	for {
		set, next, err := n.revocations(from, n.f.Size, withEnds)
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
