package upstream

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"vigie/watchlist/command"
	"vigie/watchlist/feed"
)

// catchUp brings a feed from what was taken over to one checkpoint.
type catchUp struct {
	*follower
	id feed.ID
	// r is the ratchet with the checkpoint accepted, h the checkpoint.
	r feed.Ratchet
	h feed.Checkpoint
	// live counts the copies that are held.
	live uint64
	// bodies is the newest version of the bodies that this cluster reads.
	bodies uint8
}

// byState tells whether the state is fetched by bucket in place of the leaves: where
// leaves can't follow, or would be much more.
func (s *catchUp) byState() bool {
	missing := s.h.Size - min(s.h.Size, s.r.Size)
	return s.r.Skip || s.r.Unsynced || s.r.Size < s.h.Oldest || missing > 2*feed.FrameLeaves && missing > 2*s.h.Live+s.live/2
}

// revocations has copies taken back before anything else is fetched.
func (s *catchUp) revocations(ctx context.Context) (err error) {
	defer func() {
		if err == nil {
			s.told = [2]uint64{s.h.Epoch, s.h.Size}
		}
	}()
	mayLearnEnds := s.bodies >= feed.BodiesV4 && s.r.Size > 0
	if s.live == 0 && !mayLearnEnds {
		return nil // nothing to take back
	}
	from := s.r.Size
	if !s.r.Skip && s.told[0] == s.h.Epoch {
		from = max(from, s.told[1]) // what was taken back before is known
	}
	if f := s.h.Fork; s.r.Skip && f != nil {
		// What was taken over is of another history from the fork on.
		if from = min(from, f.Size); f.Epoch != s.r.Epoch {
			from = 0
		}
	}
	for {
		a, err := s.get(ctx, feed.MaxFrame, "revocations?epoch=%d&from=%d&size=%d&bodies=%d", s.h.Epoch, from, s.h.Size, s.bodies)
		if err != nil {
			return err
		}
		if err = s.take(ctx, s.id, []command.ReceivedPart{part(feed.PartRevocations, a.body, nil)}); err != nil || a.next <= from {
			return err
		}
		from = a.next
	}
}

// withdrawals takes over what the partner has taken back, and nothing else.
func (s *catchUp) withdrawals(ctx context.Context, first []command.ReceivedPart) error {
	if s.told != [2]uint64{s.h.Epoch, s.h.Size} {
		if err := s.takeHead(ctx, first); err != nil {
			return err
		}
	}
	s.spared = true
	return nil
}

// spare takes withdrawals over although other leaves are refused: none must wait for
// another record. It gives the refusal back.
func (s *catchUp) spare(ctx context.Context, first []command.ReceivedPart, refused error) error {
	if feed.ReasonOf(refused) == "" {
		return refused
	}
	if err := s.withdrawals(ctx, first); err != nil && feed.ReasonOf(err) == "" {
		return errors.Join(refused, err)
	}
	return refused
}

// leaves takes the missing leaves over, frame by frame. first are the parts that come
// before them; where one frame is all that is missing, one command has everything.
func (s *catchUp) leaves(ctx context.Context, first []command.ReceivedPart) error {
	at := s.r.Size
	// A long frame is staged, which takes a feed of which something was accepted.
	if at == 0 || s.h.Size > at+feed.FrameLeaves {
		if err := s.takeHead(ctx, first); err != nil {
			return err
		}
		first = nil
	}
	var ahead chan frame
	began := time.Now()
	for n := 0; at < s.h.Size; n++ {
		var f frame
		if ahead != nil {
			f = <-ahead
		} else {
			f = s.frame(ctx, at)
		}
		if f.err != nil {
			return f.err
		}
		s.newest = max(s.newest, f.size)
		if s.needsEnds(first, &f) {
			if err := s.takeHead(ctx, first); err != nil {
				return err
			}
			first = nil
		}
		end := min((at/feed.FrameLeaves+1)*feed.FrameLeaves, s.h.Size)
		// On a slow link all of this takes minutes, and there may be withdrawals by now.
		isLong := n+1 >= framesInRow || (s.home && time.Since(began) > newsEvery)
		enough := isLong && s.newest > s.h.Size
		// A post learns of withdrawals from the answer that brings a frame, so it fetches none in advance.
		fetchesAhead := end < s.h.Size && !enough && !s.home
		if fetchesAhead {
			// The next one is on its way while this one is taken over.
			ahead = make(chan frame, 1)
			go func() { ahead <- s.frame(ctx, end) }()
		}
		if err := s.take(ctx, s.id, append(first, part(feed.PartFrame, f.body, f.proof))); err != nil {
			if fetchesAhead {
				<-ahead
			}
			return s.spare(ctx, first, err)
		}
		if first, at = nil, end; enough {
			return nil
		}
	}
	if len(first) > 0 {
		return s.take(ctx, s.id, first)
	}
	return nil
}

// needsEnds reports whether the revocations must be taken before a frame, because it may end an entry and only they say how.
func (s *catchUp) needsEnds(first []command.ReceivedPart, f *frame) bool {
	if s.bodies < feed.BodiesV4 || s.told == [2]uint64{s.h.Epoch, s.h.Size} {
		return false
	}
	t, err := s.in.try(s.id, append(slices.Clip(first), part(feed.PartFrame, f.body, f.proof)))
	return err != nil || t.HasTombstone
}

// framesInRow is how many frames are taken over before the partner's news are looked at,
// if there are any: about a quarter of a minute at 512 kbit/s.
const framesInRow = 8

// An edge post that is fetching a long list looks for withdrawals after newsEvery, or after about recordsInRow records of the state.
const newsEvery, recordsInRow = 500 * time.Millisecond, 4096

type frame struct {
	answer
	err error
}

// frame fetches the frame that begins at a leaf. It touches nothing of the follower but
// its client's connections.
func (s *catchUp) frame(ctx context.Context, at uint64) frame {
	a, err := s.c.get(ctx, fmt.Sprintf("frames/%d?epoch=%d&size=%d", at, s.h.Epoch, s.h.Size), 0, feed.MaxFrame)
	return frame{a, err}
}

// state takes the state of the checkpoint over by bucket.
func (s *catchUp) state(ctx context.Context, first []command.ReceivedPart) error {
	if err := s.takeHead(ctx, first); err != nil {
		return err
	}
	a, err := s.get(ctx, maxSmall, "state/frontier?epoch=%d&size=%d", s.h.Epoch, s.h.Size)
	if err != nil {
		return err
	}
	if err := s.take(ctx, s.id, []command.ReceivedPart{part(feed.PartFrontier, a.body, nil)}); err != nil {
		return err
	}
	return s.repair(ctx)
}

// repair fetches the buckets that differ from those of the checkpoint.
func (s *catchUp) repair(ctx context.Context) error {
	a, err := s.get(ctx, maxSmall, "state/table?epoch=%d&size=%d", s.h.Epoch, s.h.Size)
	if err != nil {
		return err
	}
	theirs := a.body
	if root, err := feed.TableRoot(theirs); err != nil || !bytes.Equal(root, s.h.State) {
		return &feed.Rejection{Reason: feed.StateMismatch, Detail: "table of buckets"}
	}
	ours, err := s.in.table()
	if err != nil {
		return err
	}
	want, gone, err := differ(ours, theirs)
	if err != nil {
		return err
	}
	if gone {
		// The table itself says which buckets are empty.
		if err := s.take(ctx, s.id, []command.ReceivedPart{part(feed.PartTable, theirs, nil)}); err != nil {
			return err
		}
	}
	for len(want) > 0 {
		if want, err = s.buckets(ctx, theirs, want); err != nil {
			return err
		}
		if s.home && s.newest > s.h.Size {
			break // The next round takes the withdrawals, and then goes on with the buckets that still differ.
		}
	}
	return nil
}

// differ compares two tables of bucket hashes: want are the buckets to fetch, and gone
// tells that some are empty there and not here.
func differ(ours, theirs []byte) (want []int, gone bool, err error) {
	if len(ours) != len(theirs) {
		return nil, false, &feed.Rejection{Reason: feed.Malformed, Detail: "table of buckets"}
	}
	empty := feed.BucketHash(nil)
	for n := range feed.Buckets {
		switch t := theirs[n*32 : (n+1)*32]; {
		case bytes.Equal(t, ours[n*32:(n+1)*32]):
		case bytes.Equal(t, empty):
			gone = true
		default:
			want = append(want, n)
		}
	}
	return want, gone, nil
}

// buckets fetches and takes over some of the buckets and gives those that are left.
// What has changed at the partner since the checkpoint is passed over: it comes with
// the next one.
func (s *catchUp) buckets(ctx context.Context, table []byte, list []int) (rest []int, err error) {
	some := list[:min(len(list), 512)]
	if s.home {
		some = some[:min(len(some), int(recordsInRow*feed.Buckets/(s.h.Live+1))+1)]
	}
	a, err := s.get(ctx, feed.MaxFrame+(5<<20), "state/buckets?epoch=%d&size=%d&want=%s", s.h.Epoch, s.h.Size, ranges(some))
	if err != nil {
		return nil, err
	}
	last, out := -1, &buckets{table: feed.NewTableProver(table), take: func(p []command.ReceivedPart) error { return s.take(ctx, s.id, p) }}
	for b := a.body; len(b) > 0; {
		if len(b) < 4 || uint64(len(b)-4) < uint64(binary.BigEndian.Uint32(b)) {
			return nil, &feed.Rejection{Reason: feed.Malformed, Detail: "buckets"}
		}
		n := int(binary.BigEndian.Uint32(b))
		number, err := out.add(b[4 : 4+n])
		if err != nil {
			return nil, err
		}
		if _, asked := slices.BinarySearch(some, number); !asked || number <= last {
			// Else the same one, again and again, would be taken over without end.
			return nil, &feed.Rejection{Reason: feed.Malformed, Detail: "order of buckets"}
		}
		b = b[4+n:]
		last = number
	}
	if err := out.flush(); err != nil {
		return nil, err
	}
	if last < 0 {
		return list[len(some):], nil
	}
	for len(list) > 0 && list[0] <= last {
		list = list[1:]
	}
	return list, nil
}

// buckets gathers buckets for commands of a bounded size and cost.
type buckets struct {
	// table is the partner's table of bucket hashes, to prove them with.
	table *feed.TableProver
	take  func([]command.ReceivedPart) error

	parts       []command.ReceivedPart
	size, plain int
}

// add takes one more bucket in and gives its number.
func (s *buckets) add(box []byte) (int, error) {
	h, ok := feed.ReadBoxHead(box)
	if !ok || h.First >= feed.Buckets {
		return 0, &feed.Rejection{Reason: feed.Malformed, Detail: "bucket"}
	}
	proof, err := s.table.Proof(int(h.First))
	if err != nil {
		return 0, err
	}
	p := part(feed.PartBucket, box, feed.JoinHashes(proof))
	cost := len(p.Data) + len(p.Proof) + 32
	if s.size+cost > inline || s.plain+int(h.Plain) > maxPlain {
		if err := s.flush(); err != nil {
			return 0, err
		}
	}
	s.parts, s.size, s.plain = append(s.parts, p), s.size+cost, s.plain+int(h.Plain)
	return int(h.First), nil
}

// flush has what was gathered taken over.
func (s *buckets) flush() error {
	parts := s.parts
	if s.parts, s.size, s.plain = nil, 0, 0; len(parts) == 0 {
		return nil
	}
	return s.take(parts)
}

// ranges writes rising numbers as "0-63,100".
func ranges(list []int) string {
	var out []string
	for i := 0; i < len(list); {
		j := i
		for j+1 < len(list) && list[j+1] == list[j]+1 {
			j++
		}
		r := strconv.Itoa(list[i])
		if j > i {
			r += "-" + strconv.Itoa(list[j])
		}
		out, i = append(out, r), j+1
	}
	return strings.Join(out, ",")
}

// compare looks whether the copies here agree with the checkpoint. While the partner
// goes on writing they need not: it keeps no older body of a record. If nothing was
// written there since, its leaves and its state contradict each other.
func (s *catchUp) compare(ctx context.Context) error {
	k, err := s.in.kept()
	if err == nil && k.VerifiedAt == s.h.Issued && s.lacks(k) {
		return s.refill(ctx)
	}
	if err != nil || k.VerifiedAt == s.h.Issued || s.newest > s.h.Size || k.r.Size != s.h.Size {
		return err
	}
	if k.r.Unsynced {
		return errRaced
	}
	if err := s.mark(ctx, &feed.Rejection{Reason: feed.StateMismatch, Detail: "the leaves don't add up to the signed state"}); err != nil {
		return err
	}
	return s.repair(ctx)
}

// refill fetches again the copies that are missing although the state agrees: what was
// taken back in an epoch that has ended, and what was set aside by another release or for
// want of room, and what was dropped by a wrong time.
func (s *catchUp) refill(ctx context.Context) error {
	s.fillAt = time.Now().Add(time.Minute)
	want, err := s.in.lacking()
	if err != nil {
		return err
	}
	table, err := s.in.table()
	if err != nil {
		return err
	}
	for len(want) > 0 {
		if want, err = s.buckets(ctx, table, want); err != nil {
			return err
		}
	}
	if err := s.dropped.refresh(s.in.c.Registry()); err != nil {
		return err
	}
	k, err := s.in.kept()
	if err == nil && k.Revoked == 0 && !s.hasDropped() {
		s.filled, s.full, s.fillAt = k.r.Epoch, k.Bytes, time.Time{}
	}
	return err
}

// takeHead takes over the first parts, which hold the checkpoint, and then the revocations up to it.
func (s *catchUp) takeHead(ctx context.Context, first []command.ReceivedPart) error {
	if err := s.take(ctx, s.id, first); err != nil {
		return err
	}
	return s.revocations(ctx)
}
