package engine

import (
	"fmt"
	"os"

	"vigie/cluster/seal"
	"vigie/matcher/population"
)

// OpenPopulation reads a population file that is sealed with the cluster key.
func OpenPopulation(path string, key *seal.Key) (*population.Population, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	held, err := population.Read(f, key)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	return held, nil
}
