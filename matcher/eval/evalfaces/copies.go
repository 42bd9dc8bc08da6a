package evalfaces

import (
	"cmp"
	"context"
	"slices"
	"sync"

	"vigie/matcher/eval/conditions"
	"vigie/watchlist"
)

const (
	// maxCopied is how many persons lend a photo to be drawn in poor conditions, and copySize is the long side of those copies.
	maxCopied = 150
	copySize  = 640
)

// member is a person of a folder, with the numbers of the first and the last photo among those of all groups.
type member struct {
	person, group string
	first, last   int
}

func (m member) isMated() bool { return m.first != m.last }

func listMembers(files []photoFile) (members []member) {
	for i, f := range files {
		if i == 0 || files[i-1].person != f.person {
			members = append(members, member{person: f.person, group: f.group, first: i})
		}
		members[len(members)-1].last = i
	}
	return members
}

// chooseCopied returns the persons whose last photo is drawn in poor conditions, those with two photos first.
func chooseCopied(members []member) []member {
	members = slices.Clone(members)
	slices.SortFunc(members, func(a, b member) int {
		return cmp.Or(cmp.Compare(min(b.last-b.first, 1), min(a.last-a.first, 1)), compareHashes(a.person, b.person))
	})
	return members[:min(len(members), maxCopied)]
}

// copies holds the probe templates of a photo in each condition. One that was refused is nil.
type copies map[conditions.Condition][]float32

// addCopies draws some photos in every poor condition, and has each contender encode the same pictures.
func addCopies(ctx context.Context, o Options, contenders ...*encoded) error {
	files := contenders[0].set.files
	chosen := chooseCopied(listMembers(files))
	var mu sync.Mutex
	done := 0
	return inParallel(ctx, o.workers(), len(chosen), func(ctx context.Context, i int) error {
		err := encodeCopies(ctx, chosen[i].last, contenders)
		mu.Lock()
		defer mu.Unlock()
		if done++; o.Progress != nil {
			o.Progress("poor conditions", done, len(chosen))
		}
		return err
	})
}

// encodeCopies makes none of a photo in which the first contender sees no face.
func encodeCopies(ctx context.Context, photo int, contenders []*encoded) error {
	content, err := contenders[0].set.files[photo].read()
	if err != nil {
		return err
	}
	upright, err := shrink(ctx, contenders[0].Engine, content, copySize)
	if err != nil {
		return ctx.Err()
	}
	sample, _, err := contenders[0].Engine.Extract(ctx, watchlist.Photo{Bytes: upright})
	if refusal(err) != "" {
		return nil
	} else if err != nil {
		return err
	}
	for _, c := range contenders {
		c.copies[photo] = copies{}
	}
	for _, condition := range conditions.All {
		drawn, _, err := condition.Draw(upright, sample.Box, uint64(photo))
		if err != nil {
			return err
		}
		for _, c := range contenders {
			result, _, err := extract(ctx, c.Engine, c.Cache, drawn, true)
			if err != nil {
				return err
			}
			c.copies[photo][condition] = result.Probe
		}
	}
	return nil
}
