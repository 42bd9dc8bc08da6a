package backup

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"sync/atomic"
	"time"

	"filippo.io/age"

	"vigie/cluster/replica/snapshot"
	"vigie/internal/wait"
	"vigie/node/config"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// attempt does the leader's work once, and has the cluster note how that went. It gives up without a note if the node stops leading or
// the destination is changed, because the work then begins anew.
func (s *Service) attempt(ctx context.Context, settings *config.Settings) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	go func() {
		defer cancel()
		for wait.Sleep(ctx, lookEvery) == nil {
			now := &s.Settings().Backup
			if !s.cfg.Node.Leads() || now.To != settings.Backup.To || now.Secret != settings.Backup.Secret {
				return
			}
		}
	}()
	if s.cfg.Node.Linearizable(ctx) != nil {
		return nil // A new leader may not know of the last backup yet, and looks again.
	}
	before, err := s.ReadState()
	if err != nil {
		return err
	}
	failure := s.makeAndSend(ctx, &before, settings)
	if ctx.Err() != nil {
		return nil
	}
	var cause string
	if failure != nil {
		s.cfg.Logger.Warn("a backup failed", "event", "backup_failed", "error", failure)
		cause = fmt.Sprintf("%s: %.500s", s.cfg.Node.Identity.Name, failure)
	}
	return errors.Join(failure, s.Change(ctx, func(state *command.BackupState) error {
		state.Answered, state.Failure = max(state.Answered, before.Asked), cause
		return nil
	}))
}

// makeAndSend makes a backup, unless today's is good and need only be sent from here. It then brings the destination up to date.
func (s *Service) makeAndSend(ctx context.Context, state *command.BackupState, settings *config.Settings) (errMake error) {
	w := s.findWork(state, settings)
	hasFailedToMake := state.Failure != "" && state.IsUnmade
	if w.isDue || w.isWanted || hasFailedToMake || w.isUnsent && !s.canSend(&state.Last) {
		if errMake = s.makeBackup(ctx); errMake != nil {
			errMake = fmt.Errorf("make the backup: %w", errMake)
		}
	}
	if settings.Backup.To == "" {
		return errMake
	}
	if err := s.send(ctx, &settings.Backup); err != nil {
		return errors.Join(errMake, fmt.Errorf("send the backup: %w", err))
	}
	return errMake
}

// canSend reports whether this node holds the backup, and the backup holds the present settings. A cluster that is restored from an
// older one would go back to the destination or the secret that somebody has just replaced.
func (s *Service) canSend(last *command.BackupFile) bool {
	_, errAbsent := os.Stat(filepath.Join(s.Folder, last.Name))
	return last.Name != "" && errAbsent == nil && last.Settings == s.readSettingsRevision()
}

func (s *Service) readSettingsRevision() uint64 { return s.cfg.Node.Replica.FSM.Settings().Revision }

// prepare stores what the backup itself must hold: the prefix of its name, and the public key that a restored cluster goes on with.
func (s *Service) prepare(state *command.BackupState) error {
	state.IsUnmade = true
	state.Prefixes = watchlist.AppendMissing(state.Prefixes, s.namePrefix())
	isGiven := len(s.listGivenKeys()) > 0
	if isGiven && state.Key == "" {
		state.Recipient = "" // It may be lost, and must not come back into use.
	} else if !isGiven && state.Recipient == "" {
		return DrawKey(state)
	}
	return nil
}

// makeBackup writes a backup into this node's folder, and has the cluster note it.
func (s *Service) makeBackup(ctx context.Context) error {
	if err := s.Change(ctx, s.prepare); err != nil {
		return err
	}
	state, err := s.ReadState()
	if err != nil {
		return err
	}
	file, err := s.prepareFolder(ctx, &state)
	if err != nil {
		return err
	}
	keys, hasList, settings := s.ListRecipients(&state), s.HasList(), s.readSettingsRevision()
	proof, err := s.writeFile(ctx, file.Name, keys)
	if err != nil {
		return err
	}
	s.cfg.Logger.Info("a backup was verified", "event", "backup", "index", proof.Index, "file", file.Name, "sha256", proof.SHA256)
	made := command.BackupFile{
		Name: file.Name, Node: proof.Node, Taken: file.Taken.UnixMilli(), Index: proof.Index, Bytes: proof.Bytes, SHA256: proof.SHA256,
		Recipients: keys, Lacks: proof.Lacks, Gaps: len(proof.Gaps), HasList: hasList, Settings: settings,
	}
	return s.Change(ctx, func(state *command.BackupState) error {
		if !slices.ContainsFunc(keys, func(key string) bool { return slices.Contains(state.Last.Recipients, key) }) {
			state.KeySince, state.Opened = made.Taken, 0
		}
		state.Times = append(state.Times[max(0, len(state.Times)-maxTimes):], made.Taken)
		state.Last, state.IsUnmade = made, false
		return nil
	})
}

// maxTimes bounds the state's times of recent backups. Beyond them, each folder goes by its own files.
const maxTimes = 100

// trialDir is where this node restores a backup on trial. It lies beside the backups, because /tmp may be small or read-only.
func (s *Service) trialDir() string {
	return filepath.Join(s.Folder, ".trial-"+string(s.cfg.Node.ID()))
}

// prepareFolder clears away what an interrupted attempt has left, makes room for a backup and its trial, and names the backup.
func (s *Service) prepareFolder(ctx context.Context, state *command.BackupState) (File, error) {
	leftOvers, _ := filepath.Glob(filepath.Join(s.Folder, s.namePrefix()+"*"+partialSuffix)) // A later run deletes what this misses.
	for _, path := range append(leftOvers, s.trialDir()) {
		if err := os.RemoveAll(path); err != nil {
			return File{}, err
		}
	}
	if err := os.MkdirAll(s.Folder, 0o700); err != nil {
		return File{}, err
	}
	files, err := listFiles(ctx, folderStore(s.Folder), s.listLocalPrefixes(state)...)
	if err != nil {
		return File{}, err
	}
	last := File{Taken: time.UnixMilli(state.Last.Taken).UTC()}
	return nameNext(append(files, last), s.namePrefix(), s.cfg.Node.Now()), s.makeRoom(ctx, files, 5*state.Last.Bytes/2)
}

// writeFile writes and verifies a backup at low priority. One that lacks a photo is better than none, and counts that as a gap.
func (s *Service) writeFile(ctx context.Context, name string, keys []string) (proof Proof, err error) {
	if err := os.Mkdir(s.trialDir(), 0o700); err != nil {
		return proof, err
	}
	defer os.RemoveAll(s.trialDir())
	recipients, err := parseRecipients(keys)
	if err != nil {
		return proof, err
	}
	var lacked []string
	noteLack := func(record string, id watchlist.BlobID) {
		lacked = append(lacked, fmt.Sprintf("the file %.12s of %s", id, record))
	}
	pace := snapshot.NewPacer(new(atomic.Int32))
	job := Job{Path: filepath.Join(s.Folder, name), TempDir: s.trialDir(), Step: func() error {
		pace.Step()
		return errors.Join(ctx.Err(), checkRoom(s.Folder, s.cfg.Dir, 0))
	}}
	err = snapshot.AtLowPriority(func() (err error) {
		proof, err = job.Make(recipients, func(w io.Writer, recipients []age.Recipient) error {
			return encrypt(w, recipients, func(plain io.Writer) error { return s.writeArchive(ctx, plain, noteLack) })
		})
		return err
	})
	if err != nil {
		return proof, err
	}
	proof.Gaps = append(proof.Gaps, lacked...)
	if err := writeGaps(ctx, folderStore(s.Folder), name, proof.Gaps); err != nil {
		return proof, errors.Join(err, os.Remove(job.Path)) // Without its note, the backup would displace one that lacks nothing.
	}
	return proof, nil
}

// send copies the last backup to the destination if this node holds it, and deletes the old ones there.
func (s *Service) send(ctx context.Context, settings *config.Backup) error {
	d, err := ParseDestination(settings.To, string(settings.Secret))
	if err != nil {
		return err
	}
	state, err := s.ReadState()
	if err != nil || state.Last.Name == "" {
		return err
	}
	prune := func(ctx context.Context, to store) error {
		if e, ok := s.makeExpiry(&state); ok {
			return e.prune(ctx, to, state.Prefixes)
		}
		return nil
	}
	if state.Last.SentTo != settings.To {
		p := new(progress)
		isOwnDisk, err := visit(ctx, d, p, func(ctx context.Context, to store) (bool, error) {
			_ = prune(ctx, to) // This makes room. What fails here is reported below.
			isOwnDisk := d.Scheme == "" && isOneDisk(d.Path, s.cfg.Dir)
			if isOwnDisk {
				if err := checkRoom(d.Path, s.cfg.Dir, state.Last.Bytes); err != nil {
					return true, err
				}
			}
			return isOwnDisk, copyFile(ctx, folderStore(s.Folder), to, state.Last.Name, p)
		})
		if err != nil {
			return err
		}
		err = s.Change(ctx, func(now *command.BackupState) error {
			if now.Last.Name == state.Last.Name {
				now.Last.SentTo, now.Destination, now.IsOwnDisk = settings.To, settings.To, isOwnDisk
			}
			return nil
		})
		if err != nil {
			return err
		}
	}
	_, err = visit(ctx, d, new(progress), func(ctx context.Context, to store) (any, error) { return nil, prune(ctx, to) })
	return err
}

// copyFile copies a backup after the note of its gaps, and checks that the store then lists it with its size.
func copyFile(ctx context.Context, from folderStore, to store, name string, p *progress) error {
	f, err := os.Open(from.join(name))
	if err != nil {
		return err
	}
	defer f.Close()
	info, err := f.Stat()
	if err != nil {
		return err
	}
	_, errNoNote := os.Stat(from.join(name + gapsSuffix))
	gaps, err := readGaps(ctx, from, File{Name: name, HasGaps: errNoNote == nil})
	if err != nil {
		return err
	}
	if err := writeGaps(ctx, to, name, gaps); err != nil {
		return err
	}
	if err := to.put(ctx, name, io.TeeReader(f, p), info.Size()); err != nil {
		return err
	}
	sizes, err := to.list(ctx)
	if err == nil && sizes[name] != info.Size() {
		return fmt.Errorf("the destination has %d of its %d bytes", sizes[name], info.Size())
	}
	return err
}
