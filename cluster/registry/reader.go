package registry

// Reader is the reader version that commands of the cluster may need, 1 at first.
func (s *Store) Reader() (uint16, error) { return read(s, (*View).Reader) }

// Reader is the reader version that commands of the cluster may need.
func (v *View) Reader() (uint16, error) {
	return getOr[uint16](v, bucketCluster, keyReader, 1)
}

// PutReader stores the reader version that commands may need.
func (t *Tx) PutReader(version uint16) error { return t.putAs(bucketCluster, keyReader, version) }
