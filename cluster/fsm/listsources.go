package fsm

import (
	"bytes"
	"encoding/json"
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
		if source.Prior, err = s.encodePrior(listSettings(source)); err != nil {
			return command.Result{}, err
		}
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
		if err := s.undoSource(x, batch); err != nil {
			return err
		}
	}
	return nil
}

func (s *step) undoSource(source watchlist.ListSource, batch watchlist.BatchID) error {
	all := listSettings(source)
	left := slices.DeleteFunc(all, func(v settingsVersion) bool { return v.Batch == batch })
	switch len(left) {
	case len(all):
		return nil
	case 0:
		return s.tx.DropListSource(source)
	}
	prior, err := s.encodePrior(left[1:])
	if err != nil {
		return err
	}
	source.Settings, source.Batch, source.Prior = left[0].Settings, left[0].Batch, prior
	return s.tx.PutListSource(source)
}

// forgetAnswers removes the answers that may be about an erased entry's person from its list, since they are digests of names. Nothing
// tells whose they are, so those of earlier editions all go. The latest edition's go when a person erases: an entry that the node erases
// ended long ago, and the list would otherwise ask all its questions again with each edition.
func (s *step) forgetAnswers(e *watchlist.Entry) error {
	if !s.hasDismissals() || e.Source.Format != watchlist.SourceOffice {
		return nil
	}
	all, err := s.tx.ListSources()
	at := slices.IndexFunc(all, func(x watchlist.ListSource) bool { return x.Name == e.Source.ID && s.sameOwner(x.Owner, e.Origin) })
	if err != nil || at < 0 {
		return err
	}
	source, versions := all[at], listSettings(all[at])
	for i := range versions {
		if i > 0 || s.env.Actor != nodeActor {
			versions[i].Settings = dropAnswers(versions[i].Settings)
		}
	}
	source.Settings = versions[0].Settings
	if source.Prior, err = s.encodePrior(versions[1:]); err != nil {
		return err
	}
	return s.tx.PutListSource(source)
}

// dropAnswers returns a list's settings without their answers.
func dropAnswers(settings []byte) []byte {
	var members map[string]json.RawMessage
	if json.Unmarshal(settings, &members) != nil || members["answers"] == nil {
		return settings
	}
	delete(members, "answers")
	left, _ := json.Marshal(members) // They have just been read as JSON. The keys come out sorted.
	return left
}

// settingsVersion is the settings that one batch gave a list.
type settingsVersion struct {
	Batch    watchlist.BatchID `cbor:"1,keyasint,omitempty"`
	Settings []byte            `cbor:"2,keyasint"`
}

// maxPriorSettings is how many earlier settings a list keeps. A list that is undone further back forgets its settings.
const maxPriorSettings = 5

// encodePrior returns the ListSource.Prior for earlier settings, the newest first. It is an array of them in CBOR, or below feature
// level 11 the JSON of the newest alone.
func (s *step) encodePrior(versions []settingsVersion) ([]byte, error) {
	switch {
	case len(versions) == 0:
		return nil, nil
	case !s.chainsUndos():
		return versions[0].Settings, nil
	}
	return command.Marshal(versions[:min(len(versions), maxPriorSettings)])
}

// listSettings returns the present and earlier settings of a list, the newest first.
func listSettings(source watchlist.ListSource) []settingsVersion {
	var earlier []settingsVersion
	if source.Prior != nil && command.Unmarshal(source.Prior, &earlier) != nil {
		earlier = []settingsVersion{{Settings: source.Prior}}
	}
	return slices.Insert(earlier, 0, settingsVersion{Batch: source.Batch, Settings: source.Settings})
}
