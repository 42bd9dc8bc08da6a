package backup

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"
	"strings"
	"time"

	"filippo.io/age"

	"vigie/cluster/store/seal"
	"vigie/internal/wait"
	"vigie/watchlist/command"
)

// MaxUnopened is how long nobody need prove that the key of the backups still exists.
const MaxUnopened = 90 * day

// ErrOtherKey means that the cluster's backups are not encrypted for a key.
var ErrOtherKey = errors.New("the cluster's backups are not made for this key")

// DrawKey gives a cluster a key of its own. The private key stays in the state, sealed like the list, until somebody has taken it.
func DrawKey(state *command.BackupState) error {
	key, err := seal.NewFileKey()
	if err != nil {
		return fmt.Errorf("draw the key of the backups: %w", err)
	}
	state.Recipient, state.Key = key.Recipient().String(), key.String()
	return nil
}

// FormatKey returns the content of a private key's file.
func FormatKey(recipient, key string) string {
	return "# vigie backup key\n# public key: " + recipient + "\n" + key + "\n"
}

// ListRecipients returns the public keys that the next backup is encrypted for: those that were given, or else the cluster's own.
func (s *Service) ListRecipients(state *command.BackupState) []string {
	if given := s.listGivenKeys(); len(given) > 0 || state.Recipient == "" {
		return given
	}
	return []string{state.Recipient}
}

// listGivenKeys returns the keys of the settings. An edge post stores no settings, and goes by its file too.
func (s *Service) listGivenKeys() []string {
	given := s.Settings().Backup.Recipients
	if !s.isEdgePost() {
		return given
	}
	inFile, _ := s.readRecipientsFile() // adoptRecipients reports the error.
	return slices.Concat(given, inFile)
}

func (s *Service) readRecipientsFile() (keys []string, _ error) {
	text, err := os.ReadFile(s.RecipientsFile)
	for line := range strings.Lines(string(text)) {
		if key := strings.TrimSpace(line); key != "" && key[0] != '#' {
			keys = append(keys, key)
		}
	}
	if len(keys) == 0 {
		return nil, wait.Ignore(err, fs.ErrNotExist)
	}
	if _, err := parseRecipients(keys); err != nil {
		return nil, fmt.Errorf("%s: %w", s.RecipientsFile, err)
	}
	return keys, nil
}

// HoldsKey reports whether the private key of the next backup is still on the nodes.
func (s *Service) HoldsKey(state *command.BackupState) bool {
	return state.Key != "" && slices.Contains(s.ListRecipients(state), state.Recipient)
}

// ConfirmKey notes that somebody keeps the private key of a recipient, so that the cluster forgets its copy. With hasOpened, he has
// also opened a backup with it.
func (s *Service) ConfirmKey(ctx context.Context, recipient string, hasOpened bool) error {
	return s.Change(ctx, func(state *command.BackupState) error {
		isInUse := slices.Contains(s.ListRecipients(state), recipient)
		if recipient == state.Recipient {
			state.Key = ""
		} else if !isInUse {
			return ErrOtherKey
		}
		if hasOpened && isInUse {
			state.Opened = s.cfg.Node.Now().UnixMilli()
		}
		return nil
	})
}

// IsUnopened reports whether nobody has opened a backup with the present key for MaxUnopened.
func IsUnopened(state *command.BackupState, now time.Time) bool {
	return state.KeySince > 0 && now.Sub(time.UnixMilli(max(state.KeySince, state.Opened))) > MaxUnopened
}

// adoptRecipients adds the keys of this node's file to the settings. Each is added once, so that a lost key can be taken out for good.
func (s *Service) adoptRecipients(ctx context.Context, state *command.BackupState) error {
	found, err := s.readRecipientsFile()
	found = slices.DeleteFunc(found, func(key string) bool { return slices.Contains(state.Adopted, key) })
	if len(found) == 0 || s.isEdgePost() {
		return err
	}
	keys := s.Settings().Backup.Recipients
	if state.Key == "" {
		keys = s.ListRecipients(state) // The office relies on the key that it has taken.
	}
	if err := s.PutRecipients(ctx, slices.Compact(slices.Sorted(slices.Values(slices.Concat(keys, found))))); err != nil {
		return err
	}
	return s.Change(ctx, func(state *command.BackupState) error {
		state.Adopted = append(state.Adopted, found...)
		return nil
	})
}

func parseRecipients(keys []string) ([]age.Recipient, error) {
	recipients, err := seal.ReadRecipients(strings.NewReader(strings.Join(keys, "\n")))
	if err != nil {
		return nil, errors.New("not a list of public keys") // The cause may quote a line, which may be a private key.
	}
	return recipients, nil
}
