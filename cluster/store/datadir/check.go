package datadir

import (
	"errors"
	"fmt"
	"io/fs"
	"os"

	"vigie/cluster/member/pki"
	"vigie/cluster/store/seal"
)

// ErrIdentityDamaged means that a key, or a file that says who the node is, is damaged or gone. No node can mend that.
var ErrIdentityDamaged = errors.New("a key or the identity of this node is damaged or missing")

// ExplainFailure adds ErrIdentityDamaged to an error of reading the identity, unless that has another cause.
func ExplainFailure(dir Layout, err error) error {
	if errors.Is(err, ErrNoIdentity) {
		if _, errSetup := os.Stat(dir.IdentityFile(setupFile)); errSetup != nil {
			return err
		}
		return fmt.Errorf("%w: identity/%s is gone", ErrIdentityDamaged, NodeFile)
	}
	if errors.Is(err, fs.ErrPermission) || errors.Is(err, seal.ErrPermissions) || errors.Is(err, seal.ErrNoMaster) {
		return err
	}
	return fmt.Errorf("%w: %w", ErrIdentityDamaged, err)
}

// Check fails unless the files of a loaded identity fit each other. Most have no checksum, and would otherwise fail weeks later, or
// make the node another one.
func (id *Identity) Check() error {
	if _, err := id.Authority(); err != nil {
		return fmt.Errorf("the cluster key does not fit identity/%s: %w", setupFile, err)
	}
	known := id.Authorities()
	if known.Current.CheckSignatureFrom(known.Current) != nil || id.Setup.ClusterID != id.Cluster {
		return fmt.Errorf("identity/%s is not the setup of this node's cluster", setupFile)
	}
	if !known.Issued(id.Cert) {
		return nil // The authority was replaced, and the node issues its next certificate itself.
	}
	named, err := pki.IdentityOf(id.Cert)
	if err != nil || named.Node != id.Node || id.Cert.CheckSignatureFrom(known.Issuer(id.Cert)) != nil {
		return fmt.Errorf("identity/%s is not the certificate of the node in %s", certFile, NodeFile)
	}
	return nil
}
