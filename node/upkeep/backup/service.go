package backup

import (
	"context"
	"fmt"
	"strings"

	"vigie/cluster/registry"
	"vigie/cluster/replica"
	"vigie/node/config"
	"vigie/watchlist/command"
)

// Service makes the cluster's own backups, and finds them again. Set every field, call Register, and keep Run going. It is then safe
// for concurrent use.
type Service struct {
	*Server
	// Folder holds the backups that this node makes.
	Folder   string
	Settings func() *config.Settings
	// RecipientsFile may list public keys, which the node adds to the settings through PutRecipients.
	RecipientsFile string
	PutRecipients  func(ctx context.Context, keys []string) error
}

// ReadState returns the state of the cluster's backups, as far as this node has applied it.
func (s *Service) ReadState() (command.BackupState, error) {
	return registry.Backups.Get(s.cfg.Node.Registry())
}

// Change has the cluster store what edit makes of the state. It calls edit again if somebody else was quicker.
func (s *Service) Change(ctx context.Context, edit func(*command.BackupState) error) error {
	for {
		state, err := s.ReadState()
		if err != nil {
			return err
		}
		if err := edit(&state); err != nil {
			return err
		}
		res, err := s.cfg.Node.Propose(ctx, command.New(replica.NodeActor, command.BackupsPut{State: state}))
		if err != nil {
			return err
		}
		if err := s.cfg.Node.WaitIndex(ctx, res.Index); err != nil || res.Code == command.OK {
			return err
		}
		if res.Code != command.Conflict {
			return fmt.Errorf("the state of the backups was refused: %s", res.Code)
		}
	}
}

// IsOn reports whether this cluster makes backups. An edge post does only if it was given a key, since its home can replace it.
func (s *Service) IsOn() bool { return !s.isEdgePost() || len(s.listGivenKeys()) > 0 }

func (s *Service) isEdgePost() bool { return s.cfg.Node.Replica.FSM.Home() != nil }

// Ask has the leader make a backup now. The attempt has ended once the state's Answered has reached its present Asked.
func (s *Service) Ask(ctx context.Context) error {
	return s.Change(ctx, func(state *command.BackupState) error {
		state.Asked++
		return nil
	})
}

// namePrefix begins the names of this cluster's backups. A cluster that was restored for a drill has another, so that nobody takes its
// backups for those of the country.
func (s *Service) namePrefix() string {
	node := s.cfg.Node
	id := strings.ReplaceAll(node.Identity.Cluster, "-", "")
	return string(node.Origin().Country) + "-" + id[len(id)-8:] + "-"
}

// listLocalPrefixes adds the prefix of the backups that 'vigie backup --dir' has put into this node's folder.
func (s *Service) listLocalPrefixes(state *command.BackupState) []string {
	return append([]string{namePrefix(s.cfg.Node.Identity.Name)}, state.Prefixes...)
}
