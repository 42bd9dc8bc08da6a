package config

import (
	"fmt"

	"vigie/cluster/seal"
	"vigie/internal/hint"
)

// LoadClusterKey loads the key that seals what all nodes share.
func LoadClusterKey(c *Config) (*seal.Key, error) {
	key, err := seal.Load(c.Node.ClusterKeyFile)
	if err != nil {
		return nil, hint.Wrap(fmt.Errorf("the cluster's key: %w", err), "Run this on a node of the cluster, as the user that runs vigie.")
	}
	return key, nil
}
