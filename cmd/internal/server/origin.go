package server

import "vigie/node/config"

// adoptOrigin makes the cluster's owner this node's, whatever the configuration says. The owner never changes, and a
// mistyped one must not keep a voter from starting.
func (s *server) adoptOrigin() {
	own := s.node.Cluster.Origin()
	if s.conf.Origin.Owner() == own {
		return
	}
	s.log.Warn("origin in the configuration is not the cluster's, which is used instead: correct the file",
		"file", s.conf.Path(), "country", string(own.Country), "authority", own.Authority)
	s.conf.Origin = config.Origin{Country: string(own.Country), Authority: own.Authority}
}
