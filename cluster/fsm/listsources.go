package fsm

import (
	"bytes"
	"cmp"
	"encoding/json"
	"maps"
	"slices"

	"vigie/cluster/registry"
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
	all, err := registry.ListSources.List(s.tx)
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
		return command.Result{Code: command.OK}, registry.ListSources.Remove(s.tx, source)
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
	return command.Result{Code: command.OK}, registry.ListSources.Put(s.tx, source)
}

// undoSources takes back the settings that a batch has stored, so that a wrong answer does not outlast its import.
func (s *step) undoSources(batch watchlist.BatchID) error {
	if !s.hasLifecycle() {
		return nil
	}
	all, err := registry.ListSources.List(s.tx)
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
		return registry.ListSources.Remove(s.tx, source)
	}
	prior, err := s.encodePrior(left[1:])
	if err != nil {
		return err
	}
	source.Settings, source.Batch, source.Prior = left[0].Settings, left[0].Batch, prior
	return registry.ListSources.Put(s.tx, source)
}

// forgetAnswers removes the answers that may be about an erased entry's person, since they are digests of names. It goes through all
// editions of all the owner's lists. Call it while the entry's history and merged parts are there.
func (s *step) forgetAnswers(e *watchlist.Entry) error {
	if !s.hasDismissals() {
		return nil
	}
	all, err := registry.ListSources.List(s.tx)
	all = slices.DeleteFunc(all, func(x watchlist.ListSource) bool { return !s.sameOwner(x.Owner, e.Origin) })
	if err != nil || len(all) == 0 {
		return err
	}
	tags, err := s.listAnswerTags(e)
	if err != nil {
		return err
	}
	for _, source := range all {
		versions, hasChanged := listSettings(source), false
		for i := range versions {
			if left := dropAnswers(versions[i].Settings, tags); left != nil {
				versions[i].Settings, hasChanged = left, true
			}
		}
		if !hasChanged {
			continue
		}
		source.Settings = versions[0].Settings
		if source.Prior, err = s.encodePrior(versions[1:]); err != nil {
			return err
		}
		if err := registry.ListSources.Put(s.tx, source); err != nil {
			return err
		}
	}
	return nil
}

// listAnswerTags returns the tags of an entry in all its versions and merged parts.
func (s *step) listAnswerTags(e *watchlist.Entry) (watchlist.AnswerTags, error) {
	history, errHistory := s.tx.EntryChanges(e.ID)
	parts, errParts := registry.MergedParts.Select(s.tx, e.ID)
	versions := []*watchlist.Entry{e}
	for i := range parts {
		versions = append(versions, &parts[i].Entry)
	}
	for _, c := range history {
		if c.Before != nil {
			versions = append(versions, c.Before)
		}
	}
	return watchlist.ListAnswerTags(versions), cmp.Or(errHistory, errParts)
}

// dropAnswers returns a list's settings without the answers that the tags may fit, or nil if there are none.
func dropAnswers(settings []byte, tags watchlist.AnswerTags) []byte {
	var members map[string]json.RawMessage
	var answers map[string]bool
	if !mayHoldAnswers(settings, tags) || json.Unmarshal(settings, &members) != nil || json.Unmarshal(members["answers"], &answers) != nil {
		return nil
	}
	count := len(answers)
	if maps.DeleteFunc(answers, func(key string, _ bool) bool { return tags.MayFit(key) }); len(answers) == count {
		return nil
	}
	members["answers"], _ = json.Marshal(answers) // All this has just been read as JSON. The keys come out sorted.
	left, _ := json.Marshal(members)
	return left
}

// mayHoldAnswers spares the erasure of many entries from parsing every list for each. The API writes compact JSON with sorted keys, so
// answers without tags come first.
func mayHoldAnswers(settings []byte, tags watchlist.AnswerTags) bool {
	_, answers, found := bytes.Cut(settings, []byte(`"answers":{"`))
	if !found {
		return false
	}
	may := !bytes.HasPrefix(answers, []byte(watchlist.AnswerMark))
	for start := range tags.Starts {
		may = may || bytes.Contains(answers, []byte(start))
	}
	for end := range tags.Ends {
		may = may || bytes.Contains(answers, []byte(end+`":`))
	}
	return may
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
