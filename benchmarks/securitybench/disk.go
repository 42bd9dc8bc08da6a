package securitybench

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"vigie/cluster/clustertest"
	"vigie/cluster/registry"
	"vigie/cluster/store/seal"
	"vigie/matcher/eval"
	"vigie/node/upkeep/backup"
)

// Disk says what a thief finds on the disks of nodes that lost their power.
type Disk struct {
	Nodes int `json:"nodes"`
	// Entries were acknowledged and Probes answered before all nodes were killed; with them
	// as many values were planted. Photos tells whether photos were among them.
	Entries     int  `json:"entries"`
	Probes      int  `json:"probes"`
	Photos      bool `json:"photos"`
	EntryValues int  `json:"entry_values"`
	ProbeValues int  `json:"probe_values"`
	// Files and Bytes were searched.
	Files int   `json:"files"`
	Bytes int64 `json:"bytes"`
	// EntryFound and ProbeFound list the values that were found, with the file.
	EntryFound []string `json:"entry_values_found,omitempty"`
	ProbeFound []string `json:"probe_values_found,omitempty"`
	// The same search on what one of the nodes holds, opened with its keys: of Stored values
	// it must find all, or it proves nothing, and none of a probe.
	Stored      int `json:"stored_values"`
	ClearProbes int `json:"probe_values_found_in_clear"`
}

// plantingEnds is when planting has failed.
const plantingEnds = 5 * time.Minute

// loot is what the clients have planted.
type loot struct {
	mu sync.Mutex
	// entries and probes are values that were sent, whether or not there was an answer;
	// stored are those of acknowledged entries in the form in which they are kept.
	entries, probes, stored map[string][]byte
	acked, answered         int
	index                   uint64
	failed                  error // the last refusal before the nodes were killed
}

// RunDisks plants entries and probes, kills all nodes meanwhile, and searches their folders.
func RunDisks(ctx context.Context, o Options) (*Disk, error) {
	r := &Disk{Nodes: o.Nodes, Photos: o.ModelsDir != ""}
	return r, o.onCluster(ctx, o.Nodes, func(c *clustertest.Cluster, dir string) error {
		l, err := o.plant(ctx, c)
		if err != nil {
			return err
		}
		o.Progress(fmt.Sprintf("%d entries and %d probes were planted; searching the disks", l.acked, l.answered))
		if err := r.search(dir, l); err != nil {
			return err
		}
		return r.searchInClear(ctx, c, l, filepath.Join(dir, "clear"))
	})
}

// search looks for all that was planted in the files under dir.
func (r *Disk) search(dir string, l *loot) error {
	r.Entries, r.Probes = l.acked, l.answered
	r.EntryValues, r.ProbeValues, r.Stored = len(l.entries), len(l.probes), len(l.stored)
	sent := maps.Clone(l.entries)
	maps.Copy(sent, l.stored)
	maps.Copy(sent, l.probes)
	found, err := clustertest.Find(dir, sent)
	if err != nil {
		return err
	}
	r.Files, r.Bytes = found.Files, found.Bytes
	for _, what := range slices.Sorted(maps.Keys(found.Found)) {
		list := &r.EntryFound
		if _, probe := l.probes[what]; probe {
			list = &r.ProbeFound
		}
		*list = append(*list, what+" in "+filepath.Base(found.Found[what]))
	}
	return nil
}

// plant writes entries and searches probes until enough are acknowledged, and kills all
// nodes while that goes on.
func (o Options) plant(ctx context.Context, c *clustertest.Cluster) (*loot, error) {
	ctx, stop := context.WithTimeout(ctx, plantingEnds)
	defer stop()
	l := &loot{entries: map[string][]byte{}, probes: map[string][]byte{}, stored: map[string][]byte{}}
	var wg sync.WaitGroup
	for w := range 4 * c.Len() {
		wg.Go(func() {
			for n := w; ctx.Err() == nil; n += 4 * c.Len() {
				if err := o.plantOne(ctx, c, l, n); err != nil && ctx.Err() == nil {
					l.mu.Lock()
					l.failed = err
					l.mu.Unlock()
					time.Sleep(20 * time.Millisecond)
				}
			}
		})
	}
	err := eval.Poll(ctx, 5*time.Millisecond, func() (bool, error) {
		l.mu.Lock()
		defer l.mu.Unlock()
		return l.acked >= o.Entries && l.answered >= o.Entries, nil
	})
	if err != nil {
		wg.Wait()
		return nil, fmt.Errorf("only %d entries and %d probes were planted in time: %w", l.acked, l.answered, errors.Join(ctx.Err(), l.failed))
	}
	var kills sync.WaitGroup
	for i := range c.Len() {
		kills.Go(func() { c.Kill9(i) })
	}
	kills.Wait()
	stop()
	wg.Wait()
	return l, nil
}

// plantOne writes one person as an entry and searches another.
func (o Options) plantOne(ctx context.Context, c *clustertest.Cluster, l *loot, n int) error {
	wanted, err := drawPerson(o.Portrait)
	if err != nil {
		return err
	}
	traveller, err := drawPerson(o.Portrait)
	if err != nil {
		return err
	}
	who, node := fmt.Sprintf("entry %d", n), n%c.Len()
	marks := wanted.marks(who)
	l.mu.Lock()
	maps.Copy(l.entries, marks)
	maps.Copy(l.probes, traveller.marks(fmt.Sprintf("probe %d", n)))
	l.mu.Unlock()
	var made struct {
		ID    string `json:"id"`
		Index uint64 `json:"index"`
	}
	if err := ask(ctx, c, node, "POST", "/v1/entries", wanted.entry(), &made); err != nil {
		return err
	}
	stored := map[string][]byte{}
	for what, v := range marks {
		if k := kind(what); k == "name" || k == "document" || k == "template" {
			stored[what] = v
		}
	}
	if wanted.photo != nil {
		if err := storedPhoto(ctx, c, node, made.ID, who, stored); err != nil {
			return err
		}
	}
	l.mu.Lock()
	maps.Copy(l.stored, stored)
	l.acked, l.index = l.acked+1, max(l.index, made.Index)
	l.mu.Unlock()
	if err := ask(ctx, c, node, "POST", "/v1/match", traveller.probe(), nil); err != nil {
		return err
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.answered++
	return nil
}

// storedPhoto adds fragments of an entry's photo as the node keeps it, encoded anew.
func storedPhoto(ctx context.Context, c *clustertest.Cluster, node int, id, who string, stored map[string][]byte) error {
	var e struct {
		Faces []struct {
			ID       string `json:"id"`
			HasPhoto bool   `json:"has_photo"`
		} `json:"faces"`
	}
	if err := ask(ctx, c, node, "GET", "/v1/entries/"+id, nil, &e); err != nil {
		return err
	}
	for _, f := range e.Faces {
		if !f.HasPhoto {
			continue
		}
		var photo []byte
		if err := ask(ctx, c, node, "GET", "/v1/entries/"+id+"/faces/"+f.ID+"/photo", nil, &photo); err != nil {
			return err
		}
		addPhoto(stored, who+": kept photo", photo)
		delete(stored, who+": kept photo in base64")
		return nil
	}
	return fmt.Errorf("entry %s has no photo", id)
}

// searchInClear starts the nodes again, so that one has everything that was acknowledged, stops
// them, opens that one with its keys, and repeats the search there.
func (r *Disk) searchInClear(ctx context.Context, c *clustertest.Cluster, l *loot, dir string) error {
	errs := eval.RunEach(c.Len(), func(i int) error { return c.Restart(ctx, i) })
	if err := errors.Join(errs...); err != nil {
		return fmt.Errorf("start after the power cut: %w", err)
	}
	if _, err := c.Converge(ctx, l.index); err != nil {
		return err
	}
	if err := c.Close(); err != nil {
		return err
	}
	if err := open(ctx, filepath.Join(c.Dir(0), "data"), dir); err != nil {
		return err
	}
	found, err := clustertest.Find(dir, l.stored)
	if err != nil {
		return err
	}
	if r.Stored == 0 || len(found.Found) < r.Stored {
		return fmt.Errorf("the search proves nothing: with the keys it finds %d of %d stored values", len(found.Found), r.Stored)
	}
	probes, err := clustertest.Find(dir, l.probes)
	r.ClearProbes = len(probes.Found)
	return err
}

// open writes what a stopped node holds, records and photos, in clear to a folder: it backs
// the node up and reads the backup.
func open(ctx context.Context, data, dir string) error {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return fmt.Errorf("make a folder: %w", err)
	}
	key, err := seal.NewFileKey()
	if err != nil {
		return fmt.Errorf("draw a key: %w", err)
	}
	r, w := io.Pipe()
	defer r.Close()
	go func() {
		_, err := backup.Write(ctx, backup.Options{Dir: data, Now: time.Now()}, w, key.Recipient())
		w.CloseWithError(err)
	}()
	a, err := backup.Open(r, key)
	if err != nil {
		return fmt.Errorf("open a node: %w", err)
	}
	f, err := os.Create(filepath.Join(dir, "records"))
	if err != nil {
		return fmt.Errorf("write in clear: %w", err)
	}
	_, err = a.Records(func(rec registry.Record) error {
		_, err := f.Write(slices.Concat(rec.Key, rec.Value))
		return err
	})
	if err = errors.Join(err, f.Close()); err != nil {
		return fmt.Errorf("write records in clear: %w", err)
	}
	n := 0
	return a.Rest(func(blob []byte) error {
		n++
		return os.WriteFile(filepath.Join(dir, fmt.Sprintf("blob%d", n)), blob, 0o600)
	}, func(string, []byte) error { return nil })
}
