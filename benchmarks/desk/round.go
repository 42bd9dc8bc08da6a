package desk

import (
	"context"
	"errors"
	"slices"
)

// round is one node with a growing list.
type round struct {
	Options
	stream
	number      int
	settings    map[string]string
	faces       encoders
	calibration []byte
	// enrolled lend their faces to entries, those with two photos first; strangers lend theirs to travellers.
	enrolled, strangers []subject

	node *node
	list []listedPerson
	key  string
	// undatedPhotos and datedPhotos count the entries of each kind that have a photo.
	undatedPhotos, datedPhotos int
}

// measure adds the round's counts to the row of each length of the list.
func (r *round) measure(ctx context.Context, rows []Row) (err error) {
	if r.node, err = startNode(ctx, r.Binary, r.faces, r.settings); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, r.node.close()) }()
	if r.Faces != nil {
		if err := r.node.adoptCalibration(ctx, r.calibration); err != nil {
			return err
		}
	}
	for i := range rows {
		if err := r.growList(ctx, rows[i].Entries); err != nil {
			return err
		}
		for _, count := range []func(context.Context, *Row) error{r.countListed, r.countExact, r.countStrangers} {
			// A node locks a key out that searches too much.
			if r.key, err = r.node.makeKey(ctx, "officer"); err != nil {
				return err
			}
			if err := count(ctx, &rows[i]); err != nil {
				return err
			}
		}
		if r.faces.isPair() {
			continue
		}
		if err := r.countCases(ctx, plainCases[:], rows[i].Plain[:]); err != nil {
			return err
		}
		if rows[i].isUsual() {
			if err := r.countCases(ctx, hardCases[:], rows[i].Cases[:]); err != nil {
				return err
			}
		}
	}
	return nil
}

// growList adds entries up to a length.
func (r *round) growList(ctx context.Context, size int) error {
	before := len(r.list)
	for i := before; i < size; i++ {
		p := r.renameSome(r.drawListed())
		p.face = r.lendFace(p, i)
		r.list = append(r.list, p)
	}
	return r.node.enrol(ctx, r.list[before:])
}

// lendFace gives the face of the entry at a place in the list, or nil. The first half of the enrolled faces goes to the
// entries by name and photo; a long list takes those with one photo again. The other half goes to every second dated entry.
func (r *round) lendFace(p listedPerson, place int) *subject {
	half := len(r.enrolled) / 2
	switch {
	case r.Faces == nil:
		return nil
	case p.byPhoto:
		at := r.undatedPhotos
		r.undatedPhotos++
		if mated := slices.IndexFunc(r.enrolled, func(s subject) bool { return !s.mated }); at >= half && mated < half {
			at = mated + (at-half)%(half-mated)
		}
		return &r.enrolled[at%half]
	case !p.listedBirth.IsZero() && place%2 == 0 && r.datedPhotos < half:
		r.datedPhotos++
		return &r.enrolled[len(r.enrolled)-r.datedPhotos]
	}
	return nil
}

// borrowFace returns the face of the stranger with any number, or nil in a run without photos.
func (r *round) borrowFace(number int) []float32 {
	if r.Faces == nil {
		return nil
	}
	return r.strangers[number%len(r.strangers)].probe
}

// arrive makes the visit of somebody whose face, if the officer is asked for it, is that of a stranger.
func (r *round) arrive(p papers) *visit {
	return &visit{papers: p, ownFace: r.borrowFace(r.r.Int())}
}

// photographed gives the same visit with a photo from the start.
func photographed(v visit) *visit {
	v.face = v.ownFace
	return &v
}

// countStrangers sends innocent travellers, each without and with a photo.
func (r *round) countStrangers(ctx context.Context, row *Row) error {
	var visits, withPhoto []*visit
	for i := range r.Strangers {
		v := &visit{papers: r.strangerPapers(), ownFace: r.borrowFace(i)}
		if i%unableEvery == 0 {
			v.manner = unable
		}
		visits = append(visits, v)
		if r.Faces != nil {
			withPhoto = append(withPhoto, photographed(*v))
		}
	}
	if err := r.node.checkAll(ctx, r.key, slices.Concat(visits, withPhoto)); err != nil {
		return err
	}
	row.StrangerFaces += min(len(r.strangers), r.Strangers)
	for _, v := range visits {
		row.Asked.add(v.wasAsked())
		row.Innocent.add(v.last.isReferral())
		row.Unsettled.add(v.last.isUnsettled())
		row.LeftOpen.add(v.last.alerts() && !v.last.isReferral())
	}
	for _, v := range withPhoto {
		row.InnocentWithPhoto.add(v.last.isReferral())
	}
	return nil
}

// sampleListed gives listed persons in random order: all with a second photo, and others up to Options.Listed. It leaves
// out those whose entry has a photo and who have no second one, since they could not answer a request for it.
// It also leaves out those who were renamed, whose rare names would flatter the counts.
func (r *round) sampleListed() (out []listedPerson) {
	others := 0
	for _, at := range r.r.Perm(len(r.list)) {
		switch p := r.list[at]; {
		case p.id == "", p.isRenamed(), p.byPhoto && p.face == nil, r.minority && p.nationality != minorityCountry:
		case p.face == nil && others < r.Listed:
			others++
			out = append(out, p)
		case p.face != nil && p.face.mated:
			out = append(out, p)
		}
	}
	return out
}

// arriveListed makes the visit of a listed person with some papers.
func (r *round) arriveListed(p listedPerson, shown papers) *visit {
	if p.face != nil {
		return &visit{papers: shown, ownFace: p.face.probe}
	}
	return r.arrive(shown)
}

// countListed sends listed persons with their own papers and, of those with a second photo, with
// that photo beside their own papers and beside a stranger's.
func (r *round) countListed(ctx context.Context, row *Row) error {
	var (
		visits  []*visit
		entries []string
		counts  []*Count
	)
	send := func(p listedPerson, v *visit, count *Count) {
		visits, entries, counts = append(visits, v), append(entries, p.id), append(counts, count)
	}
	for _, p := range r.sampleListed() {
		v := r.arriveListed(p, r.ownPapers(p.person))
		// The other entries are counted with dlib alone.
		if p.byPhoto || !r.faces.isPair() {
			send(p, v, row.countFor(p))
		}
		if p.face != nil {
			send(p, photographed(*v), &row.Photo)
			send(p, photographed(*r.arriveListed(p, r.strangerPapers())), &row.FalsePapers)
		}
	}
	if err := r.node.checkAll(ctx, r.key, visits); err != nil {
		return err
	}
	for i, v := range visits {
		counts[i].add(v.last.refers(entries[i]))
	}
	return nil
}

// countExact sends listed persons with a new passport in the listed name, alone and with their face and parents. It
// counts who passes unasked although the entry is not flagged, and whom the true additions hide.
func (r *round) countExact(ctx context.Context, row *Row) error {
	flagged, err := r.node.listIndistinct(ctx)
	if err != nil {
		return err
	}
	persons := r.sampleListed()
	var visits []*visit
	for _, p := range persons {
		v := r.arriveListed(p, r.exactPapers(p.person))
		more := photographed(*v)
		more.tellsParents = true
		visits = append(visits, v, more)
	}
	if err := r.node.checkAll(ctx, r.key, visits); err != nil {
		return err
	}
	for _, p := range r.list {
		row.Flagged.add(flagged[p.id])
	}
	for i, p := range persons {
		alone, more := visits[2*i], visits[2*i+1]
		if !flagged[p.id] {
			row.PassedUnflagged.add(!alone.first.alerts())
		}
		if alone.first.refers(p.id) {
			row.Hidden.add(!more.first.refers(p.id))
		}
	}
	return nil
}
