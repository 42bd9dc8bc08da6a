package offline

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"strconv"
	"time"

	"vigie/cluster/store/datadir"
	"vigie/cluster/store/seal"
	"vigie/watchlist/command"
)

// Identity is who a node is, as its identity folder tells.
type Identity struct {
	*datadir.Identity
	// Current is when the node last knew that its list was current, zero for never noted.
	Current time.Time
}

// ReadIdentity reads the identity folder of dir with both keys and checks that its
// parts belong together: certificates, the node's key, the authority's key, the
// member list and the note of when the list was current. The error says which part
// is wrong; it wraps ErrNoIdentity when dir holds no node.
func ReadIdentity(dir string, node, cluster *seal.Key) (Identity, error) {
	l := datadir.Layout(dir)
	rec, err := datadir.LoadNodeRecord(l)
	if err != nil {
		return Identity{}, err
	}
	id := &datadir.Identity{NodeRecord: rec, NodeKey: node, ClusterKey: cluster}
	if err := id.Load(l); err != nil {
		return Identity{}, err
	}
	if _, err := id.Authority(); err != nil {
		return Identity{}, err
	}
	if err := id.Cert.CheckSignatureFrom(id.Authorities().Issuer(id.Cert)); err != nil {
		return Identity{}, fmt.Errorf("the node certificate is not of the cluster's authority: %w", err)
	}
	if id.Setup.ClusterID != id.Cluster {
		return Identity{}, errors.New("the node record and the cluster setup name different clusters")
	}
	b, err := os.ReadFile(l.IdentityFile(datadir.RosterFile))
	if err == nil {
		var list datadir.Roster
		err = command.Unmarshal(b, &list)
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return Identity{}, fmt.Errorf("the member list is damaged: %w", err)
	}
	out := Identity{Identity: id}
	if b, err := os.ReadFile(l.IdentityFile(datadir.CurrentFile)); err == nil {
		if ms, err := strconv.ParseInt(string(b), 10, 64); err == nil {
			out.Current = time.UnixMilli(ms)
		}
	}
	return out, nil
}
