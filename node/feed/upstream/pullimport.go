package upstream

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"

	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
)

// ImportWithPhotos takes over what a courier's file holds of a partner's feed (docs/feed-format.md, section 11), or a part of such a
// file that is a container by itself. It is trusted no more than the network: what is refused is a *feed.Rejection and changes nothing,
// but what came before it in the file stays. Taking the same file over again does no harm.
//
// keep gets each photo that the partner has signed for. If the file has a table, the buckets that differed here are returned.
func ImportWithPhotos(
	ctx context.Context, c Cluster, origin watchlist.Country, actor string, file []byte, keep func(photo []byte) error,
) (feed.BucketSet, error) {
	r, err := feed.NewContainerReader(bytes.NewReader(file))
	if err != nil {
		return nil, err
	}
	im := &importing{in: newIntake(c, origin, actor), keepPhoto: keep}
	for {
		t, b, err := r.Next()
		if errors.Is(err, io.EOF) {
			err = im.end(ctx)
			return im.want, err
		}
		if err != nil {
			return nil, err
		}
		if err := im.part(ctx, t, b); err != nil {
			return nil, err
		}
	}
}

// importing is one file being read. It is for one goroutine.
type importing struct {
	in *intake
	// head are certificate, checkpoint and keys, frame is the frame whose proof may
	// follow: they wait for what comes next.
	head, keys []command.ReceivedPart
	frame      []byte
	// ends are the revocation sets with endings, which wait for the head.
	ends [][]byte
	// hashes is nil for a file of an older release.
	hashes    *feed.LeafHashes
	keepPhoto func([]byte) error
	// buckets gathers those of the table in the file that differ here, which are want.
	buckets *buckets
	want    feed.BucketSet
}

func (im *importing) part(ctx context.Context, t feed.PartType, b []byte) error {
	switch t {
	case feed.PartCertificate:
		im.head = append(im.head, part(t, b, nil))
		_, err := im.in.takeNewKeys(ctx, b)
		return err
	case feed.PartCheckpoint:
		im.head = append(im.head, part(t, b, nil))
		return nil
	case feed.PartKey:
		im.keys = append(im.keys, part(t, b, nil))
		return nil
	case feed.PartConsistency:
		if feed.HasEnds(b) {
			im.ends = append(im.ends, b)
		} else if hashes, ok := feed.ParseLeafHashes(b); ok {
			im.hashes = &hashes
		} else if n := len(im.head); n > 0 {
			im.head[n-1].Proof = b
		}
		return nil
	case feed.PartDisclosures, feed.PartPhoto:
		if err := im.end(ctx); err != nil {
			return err
		}
		return im.takeEnclosure(ctx, t, b)
	case feed.PartFrameProof:
		return im.flushFrame(ctx, b)
	case feed.PartVerified, feed.PartHeld:
		if len(im.head) == 0 {
			im.keys = nil // it is for what the file gives back
		}
		return nil // about this country's own feed: feedserve.Server.Courier
	}
	if err := im.flush(ctx); err != nil {
		return err
	}
	switch t {
	case feed.PartFrame:
		im.frame = b
		return nil
	case feed.PartTable:
		return im.table(ctx, b)
	case feed.PartBucket:
		if im.buckets == nil {
			return &feed.Rejection{Reason: feed.Malformed, Detail: "buckets without their table"}
		}
		if head, ok := feed.ReadBoxHead(b); ok && im.want.Skips(head) {
			return nil // the same here
		}
		_, err := im.buckets.add(b)
		return err
	}
	return im.take(ctx, []command.ReceivedPart{part(t, b, nil)})
}

// end takes over what still waits.
func (im *importing) end(ctx context.Context) error {
	if err := im.flush(ctx); err != nil || im.buckets == nil {
		return err
	}
	return im.buckets.flush()
}

// flush takes over the head of the file, or a frame that had no proof.
func (im *importing) flush(ctx context.Context) error {
	if err := im.flushFrame(ctx, nil); err != nil {
		return err
	}
	parts := append(im.head, im.keys...)
	if im.head, im.keys = nil, nil; len(parts) == 0 {
		return nil
	}
	if err := im.checkpoint(ctx, parts); err != nil {
		return err
	}
	return im.takeEnds(ctx)
}

// takeEnds takes the revocation sets with endings over. The plain sets then find nothing left to do.
func (im *importing) takeEnds(ctx context.Context) error {
	for _, set := range im.ends {
		if err := im.take(ctx, []command.ReceivedPart{part(feed.PartRevocations, set, nil)}); err != nil {
			return err
		}
	}
	return nil
}

// checkpoint takes over the head of a file. One that this cluster has already, or a
// newer one, is passed over.
func (im *importing) checkpoint(ctx context.Context, parts []command.ReceivedPart) error {
	k, err := im.in.kept()
	if err != nil {
		return err
	}
	im.proveHead(k, parts)
	err = im.take(ctx, parts)
	switch feed.ReasonOf(err) {
	case feed.Replay, feed.Rollback, feed.OldCertificate, feed.OldEpoch:
		return &feed.Rejection{Reason: feed.ReasonOf(err), Detail: "the file is older than what is here, and is not needed any more"}
	case feed.BadSignature:
		return &feed.Rejection{Reason: feed.BadSignature, Detail: "the file is not signed by the keys on the partner's card: " +
			"if it has a new country key, call it and run 'vigie partner add CARD --fingerprint F --replace'"}
	case feed.Inconsistent:
		from := k.r.Size
		if h, ok := k.r.HeadCheckpoint(); ok {
			from = h.Size
		}
		const remedy = "the file was made for another state than the one here: ask for one from leaf %d ('vigie partner export --from %[1]d')"
		return &feed.Rejection{Reason: feed.Inconsistent, Detail: fmt.Sprintf(remedy, from)}
	}
	return err
}

// proveHead gives the checkpoint among parts the proof from what is here, if the file's hashes reach back so far. A checkpoint is
// proved from the last one, or from the last leaf if a new epoch or certificate sets that one aside.
func (im *importing) proveHead(k kept, parts []command.ReceivedPart) {
	at := slices.IndexFunc(parts, func(p command.ReceivedPart) bool { return feed.PartType(p.Type) == feed.PartCheckpoint })
	if at < 0 || im.hashes == nil {
		return
	}
	id, _ := feed.CheckpointHead(parts[at].Data)
	head, _ := k.r.HeadCheckpoint()
	given := parts[at].Proof
	for _, size := range []uint64{k.r.Size, head.Size} {
		proof, ok := im.hashes.Prove(size)
		if !ok && size > 0 {
			continue
		}
		parts[at].Proof = feed.JoinHashes(proof)
		if _, err := im.in.try(id, parts); err == nil {
			return
		}
	}
	parts[at].Proof = given
}

// flushFrame takes the waiting frame over, unless its leaves are here.
func (im *importing) flushFrame(ctx context.Context, proof []byte) error {
	b := im.frame
	if im.frame = nil; b == nil {
		return nil
	}
	k, err := im.in.kept()
	if err != nil {
		return err
	}
	if h, ok := feed.ReadBoxHead(b); ok && h.First+uint64(h.Count) <= k.r.Size {
		return nil
	}
	err = im.take(ctx, []command.ReceivedPart{part(feed.PartFrame, b, proof)})
	if reason := feed.ReasonOf(err); reason == feed.Gap || reason == feed.NeedsState {
		return &feed.Rejection{Reason: reason, Detail: "the file holds only changes, and earlier ones are missing: ask for one without --from"}
	}
	return err
}

func (im *importing) table(ctx context.Context, b []byte) error {
	ours, err := im.in.table()
	if err != nil {
		return err
	}
	want, gone, err := differ(ours, b)
	if err != nil {
		return err
	}
	lacking, err := im.in.lacking()
	if err != nil {
		return err
	}
	im.want = feed.NewBucketSet(append(want, lacking...))
	im.buckets = &buckets{table: feed.NewTableProver(b), take: func(p []command.ReceivedPart) error { return im.take(ctx, p) }}
	if !gone {
		return nil
	}
	return im.take(ctx, []command.ReceivedPart{part(feed.PartTable, b, nil)})
}

// take has parts taken over. The feed is the one that is kept, or that the file's
// checkpoint names.
func (im *importing) take(ctx context.Context, parts []command.ReceivedPart) error {
	k, err := im.in.kept()
	if err != nil {
		return err
	}
	id := feed.ID(k.Feed)
	for _, p := range parts {
		if id == "" && feed.PartType(p.Type) == feed.PartCheckpoint {
			id, _ = feed.CheckpointHead(p.Data)
		}
	}
	return im.in.take(ctx, id, parts)
}
