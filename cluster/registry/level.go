package registry

// Level is the feature level that commands of the cluster may need, 1 at first.
func (s *Store) Level() (uint16, error) { return Level.Get(s) }
