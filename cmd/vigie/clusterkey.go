package main

import (
	"fmt"

	"vigie/cluster/seal"
	"vigie/internal/config"
)

func loadClusterKey(c *config.Config) (*seal.Key, error) {
	key, err := seal.Load(c.Node.ClusterKeyFile)
	if err != nil {
		return nil, withHint(fmt.Errorf("the cluster's key: %w", err), "Run this on a node of the cluster, as the user that runs vigie.")
	}
	return key, nil
}
