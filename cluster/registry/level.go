package registry

// Level is the feature level that commands of the cluster may need, 1 at first.
func (s *Store) Level() (uint16, error) { return read(s, (*View).Level) }

// Level is the feature level that commands of the cluster may need.
func (v *View) Level() (uint16, error) {
	return getOr[uint16](v, bucketCluster, keyReader, 1)
}

// PutLevel stores the feature level that commands may need.
func (t *Tx) PutLevel(version uint16) error { return t.putAs(bucketCluster, keyReader, version) }
