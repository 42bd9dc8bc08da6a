package faces

import (
	"context"
	"log/slog"
	"math"

	"vigie/index/document"
	faceindex "vigie/index/face"
	"vigie/matcher"
	"vigie/matcher/eval"
	"vigie/matcher/eval/conditions"
	"vigie/matcher/face"
	"vigie/models"
	"vigie/watchlist"
)

// targetFPIR is the shipped match.target_fpir. A search by face alone may spend all of it.
const targetFPIR = 0.01

// list is a gallery of entries, each named by its person's label, which the product's matcher searches.
type list struct {
	calibration *models.Calibration
	gallery     *faceindex.Gallery
	entries     map[watchlist.EntryID]*watchlist.Entry
}

// newList enrols the first photo of each person, and that of travellers in a condition. Close its gallery.
func newList(c *models.Calibration, photos []Photo, condition conditions.Condition) (*list, error) {
	l := &list{calibration: c, gallery: faceindex.New(c, faceindex.Options{}), entries: map[watchlist.EntryID]*watchlist.Entry{}}
	var all []*watchlist.Entry
	for _, p := range photos {
		sample := p.Samples[""]
		if p.isTraveller() {
			sample = p.Samples[condition]
		}
		quality := sample.Probe.Quality
		flags, refusal := face.Verdict(quality, true)
		if !p.IsFirst || sample.Reference == nil || refusal != nil {
			continue
		}
		quality.Flags = flags
		template := watchlist.EncodeTemplate(sample.Reference[:c.Dim()])
		e := &watchlist.Entry{
			ID: p.entryID(), Status: watchlist.StatusActive, ExpiresAt: math.MaxInt64,
			Faces: []watchlist.Face{{ID: "photo", Model: c.Model(), Template: template, Quality: quality}},
		}
		l.entries[e.ID] = e
		all = append(all, e)
	}
	return l, l.gallery.Rebuild(eval.YieldEntries(all), 1)
}

// entryPrefix makes an entry's id of a label.
const entryPrefix = "SEN-"

func (p Photo) entryID() watchlist.EntryID { return watchlist.EntryID(entryPrefix + p.Person) }

// visit gives the matcher all that one search needs besides the gallery.
type visit struct {
	*list
	sample Sample
	// isAbsent names the entries that are not on the list for this search.
	isAbsent func(watchlist.EntryID) bool
}

func (v visit) Entry(id watchlist.EntryID) (*watchlist.Entry, error) {
	if v.isAbsent(id) {
		return nil, watchlist.ErrNotFound
	}
	return v.entries[id], nil
}

func (v visit) Extract(context.Context, watchlist.Photo) (watchlist.FaceSample, []watchlist.StageTime, error) {
	probe := v.sample.Probe
	probe.Template, probe.Model = probe.Template[:v.calibration.Dim()], v.Model()
	return probe, nil, nil
}

func (v visit) Model() string { return v.calibration.Model() }

func (v visit) Stamp() watchlist.ListStamp {
	return watchlist.ListStamp{AppliedIndex: 1, Connected: true, Entries: len(v.entries)}
}

func (visit) Alike(context.Context, []watchlist.Name, float64) ([]watchlist.NameMatch, bool, error) {
	return nil, false, nil
}

// search answers a live photo. A photo that the engine refused gets the cue that it gets beside papers.
func (v visit) search(ctx context.Context) (*watchlist.Lead, error) {
	if v.sample.Reference == nil {
		return &watchlist.Lead{Outcome: watchlist.OutcomeNone, Cues: []watchlist.Cue{{Code: matcher.CueFaceNotCompared}}}, nil
	}
	m, err := matcher.New(matcher.Config{
		Gallery: v.gallery, Oldest: v.gallery.Oldest, Calibration: v.calibration, Strangers: v.calibration,
		Names: v, Documents: document.New(), Entries: v, Encoder: v, Stamper: v,
		Clock: func() int64 { return 1 }, NewQueryID: func() watchlist.QueryID { return "" },
		BaseRate: 1e-4, TargetFPIR: targetFPIR, Logger: slog.New(slog.DiscardHandler),
	})
	if err != nil {
		return nil, err
	}
	photo := watchlist.Photo{Bytes: []byte("encoded already"), Source: watchlist.SourceLive}
	return m.Match(ctx, watchlist.Probe{Photos: []watchlist.Photo{photo}, Purpose: watchlist.PurposeBorderCheck, Reason: "benchmark"})
}
