package matcher

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"

	"golang.org/x/sync/errgroup"

	"vigie/watchlist"
)

// unusablePhoto lists the refusals that lie with the photo. A fault of the node or of the request still fails the search. So
// does a photo of several faces: its refusal carries the boxes from which the caller picks one.
var unusablePhoto = []string{
	watchlist.FaceNone, watchlist.FaceTooSmall, watchlist.FaceTooBlurred, watchlist.FaceOverexposed, watchlist.FaceTurnedAway,
	watchlist.FaceUnsupported, watchlist.FaceCorrupt, watchlist.FaceImageTooLarge, watchlist.FaceImageTooSmall,
}

// takeFaces makes a sample of every photo, side by side, and adds the probe's
// templates. Stage times of several photos add up. A probe with a name or a document
// goes on without the photos that show no usable face.
func (q *query) takeFaces(ctx context.Context) error {
	photos := q.probe.Photos
	samples := make([]watchlist.FaceSample, len(photos))
	refusals := make([]string, len(photos))
	hasPapers := len(q.probe.Names)+len(q.probe.Documents) > 0
	var mu sync.Mutex
	spent := map[string]int64{}
	var order []string
	group, inner := errgroup.WithContext(ctx)
	for i, photo := range photos {
		group.Go(func() error {
			return q.m.guard("faces", func() error {
				s, stages, err := q.m.c.Encoder.Extract(inner, photo)
				refusal, refused := errors.AsType[*watchlist.FaceError](err)
				if refused && hasPapers && slices.Contains(unusablePhoto, refusal.Code) {
					refusals[i] = refusal.Code
					return nil
				}
				if err != nil {
					return &ProbeError{Pointer: fmt.Sprintf("/photos/%d", i), Err: err}
				}
				samples[i] = s
				mu.Lock()
				defer mu.Unlock()
				for _, st := range stages {
					if _, ok := spent[st.Stage]; !ok {
						order = append(order, st.Stage)
					}
					spent[st.Stage] += st.Micros
				}
				return nil
			})
		})
	}
	if err := group.Wait(); err != nil {
		if ctx.Err() != nil {
			return fmt.Errorf("match: %w", ctx.Err())
		}
		return err
	}
	for _, name := range order {
		q.lead.Stages = append(q.lead.Stages, watchlist.StageTime{Stage: name, Micros: spent[name]})
	}
	for i, t := range q.probe.Templates {
		if t.Model != q.spaces[0].gallery.Model() {
			return &ProbeError{Pointer: fmt.Sprintf("/templates/%d/model", i), Err: &watchlist.FaceError{
				Code:   watchlist.FaceModelMismatch,
				Detail: "the template comes from another model than this node's; encode the photo again here",
			}}
		}
	}
	q.samples = append(q.dropUnusable(samples, refusals), q.probe.Templates...)
	q.lead.Faces = q.samples
	q.apart = q.mixesGoodAndPoor()
	return nil
}

// dropUnusable removes the refused photos from the probe and from their samples, so that sample i is still that of photo i,
// and adds the cue. refusals holds the code of each refused photo, and "" for the others.
func (q *query) dropUnusable(samples []watchlist.FaceSample, refusals []string) (usable []watchlist.FaceSample) {
	var photos []watchlist.Photo
	for i, photo := range q.probe.Photos {
		if refusals[i] == "" {
			photos, usable = append(photos, photo), append(usable, samples[i])
		}
	}
	if first := slices.IndexFunc(refusals, func(code string) bool { return code != "" }); first >= 0 {
		q.cue(faceNotCompared(refusals[first], q.probe.Photos[first].Source, len(usable)+len(q.probe.Templates) > 0))
	}
	q.probe.Photos = photos
	return usable
}
