package fsm

import (
	"bytes"
	"slices"

	"vigie/watchlist"
	"vigie/watchlist/command"
)

// maxSources is the most lists whose settings a cluster remembers. It is part of the replicated behaviour.
const maxSources = 1000

// putSource stores or forgets the settings of a list.
func (s *step) putSource(c *command.SourcePut) (command.Result, error) {
	if c.Name == "" || s.exceedsShort(c.Name) {
		return invalid("/name", "required", "a list has a name of 1 to 200 characters")
	}
	if theirs, err := s.foreign(c.Owner); err != nil || theirs || c.Owner.Country != s.setup.origin.Country {
		return command.Result{Code: command.ForeignOrigin}, err
	}
	all, err := s.tx.ListSources()
	if err != nil {
		return command.Result{}, err
	}
	source := watchlist.ListSource{Owner: c.Owner, Name: c.Name}
	at := slices.IndexFunc(all, func(x watchlist.ListSource) bool { return x.Name == c.Name && s.sameOwner(x.Owner, c.Owner) })
	if at >= 0 {
		source = all[at]
	}
	switch {
	case len(c.Settings) == 0:
		return command.Result{Code: command.OK}, s.tx.DropListSource(source)
	case bytes.Equal(source.Settings, c.Settings):
		return command.Result{Code: command.OK}, nil
	case at < 0 && len(all) >= maxSources:
		return invalid("/name", "too_many", "the cluster remembers 1000 lists already: forget one that has no more editions")
	case at >= 0 && source.Batch != c.Batch:
		source.Prior = source.Settings
	}
	// The batch may have written no entry, and must exist to be undone.
	if r, err := writeBatch(s, "", c.Batch, "", nil, s.entryPut); err != nil || r.Code != command.OK {
		return r, err
	}
	source.Settings, source.Batch = c.Settings, c.Batch
	return command.Result{Code: command.OK}, s.tx.PutListSource(source)
}

// undoSources takes back the settings that a batch has stored, so that a wrong answer does not outlast its import.
func (s *step) undoSources(batch watchlist.BatchID) error {
	if !s.hasLifecycle() {
		return nil
	}
	all, err := s.tx.ListSources()
	if err != nil {
		return err
	}
	for _, x := range all {
		switch {
		case x.Batch != batch:
		case x.Prior == nil:
			err = s.tx.DropListSource(x)
		default:
			err = s.tx.PutListSource(watchlist.ListSource{Owner: x.Owner, Name: x.Name, Settings: x.Prior})
		}
		if err != nil {
			return err
		}
	}
	return nil
}
