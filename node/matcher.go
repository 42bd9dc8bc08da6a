package node

import (
	"context"
	"log/slog"

	"github.com/google/uuid"

	"vigie/cluster/registry"
	"vigie/matcher"
	"vigie/matcher/population"
	"vigie/node/config"
	"vigie/node/search"
	"vigie/watchlist"
)

// openMatcher starts the galleries, which build a matcher for each calibration from this configuration.
func (n *Node) openMatcher(context.Context) error {
	if setting, decided := n.Settings().Match.TargetFPIR, n.TargetFPIR(); setting > decided {
		n.Log.Warn("match.target_fpir is laxer than the cluster has decided; what was decided counts: 'vigie search-rules show'",
			"setting", setting, "counts", decided)
	}
	reg := n.Registry
	n.Matcher = n.Galleries.First
	c := matcher.Config{
		Encoder:      n.Faces,
		Names:        n.Names,
		NameTable:    n.Names.Table,
		Documents:    n.Documents,
		ReportIndex:  n.Documents,
		Biographics:  n.biographics,
		Entries:      reg,
		Reports:      reg,
		Clearances:   reg,
		List:         reg.Each,
		Provisional:  n.Provisional.Matchable,
		ListWarrants: n.Listing.ListWarrants,
		Stamper:      n.Cluster,
		Clock:        n.nowMillis,
		Rules:        n.ReadRules,
		FacesOff:     n.areFacesOff,
		NewQueryID:   newQueryID,
		Tune:         func(c *matcher.Config) { SetRates(c, &n.Settings().Match) },
		Country:      n.Cluster.Origin().Country,
		Population:   loadPopulation(n.Config, n.Log),
		Logger:       n.Log,
	}
	c.Tune(&c)
	return n.Galleries.Start(reg, c)
}

// SetRates gives a matcher the rates of the settings.
func SetRates(c *matcher.Config, now *config.Match) {
	c.BaseRate, c.TargetFPIR, c.TargetAskRate, c.Travellers = now.BaseRate, now.TargetFPIR, now.TargetAskRate, now.Travellers
}

// ReadRules returns what the cluster has decided about searches. It falls back to the defaults if the registry can't be read, which
// makes the search fail anyway.
func (n *Node) ReadRules() watchlist.SearchRules {
	changes, err := registry.RuleChanges.List(n.Registry)
	if err != nil {
		return watchlist.ShippedRules()
	}
	return watchlist.RulesInForce(changes)
}

// TargetFPIR returns the configured target FPIR, capped by the rules.
func (n *Node) TargetFPIR() float64 { return n.ReadRules().Target(n.Settings().Match.TargetFPIR) }

func (n *Node) areFacesOff() bool {
	f, err := n.Upstream.FaceSearch()
	return err == nil && f.Off
}

// nowMillis returns the time that expiry is measured against, in Unix milliseconds.
func (n *Node) nowMillis() int64 { return n.Cluster.Now().UnixMilli() }

// loadPopulation loads the configured population, or returns nil if there is none. An unusable file does not stop the
// node, which officers need; the entry impact test then says that nothing was replayed.
func loadPopulation(c *config.Config, log *slog.Logger) matcher.Population {
	if c.Match.Population == "" {
		return nil
	}
	key, err := config.LoadClusterKey(c)
	var held *population.Population
	if err == nil {
		held, err = search.OpenPopulation(c.Match.Population, key)
	}
	if err != nil {
		log.Error("the population can't be used: entries are not replayed against it", "key", "match.population", "error", err)
		return population.Unusable()
	}
	about := held.About()
	log.Info("a population is held to replay entries against", "digest", about.Digest, "persons", held.Persons(), "model", about.Model)
	return held
}

func newQueryID() watchlist.QueryID {
	return watchlist.QueryID(uuid.Must(uuid.NewV7()).String())
}
