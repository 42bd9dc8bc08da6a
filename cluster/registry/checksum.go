package registry

import (
	"context"
	"crypto/rand"
	"encoding/binary"
	"errors"

	"github.com/cespare/xxhash/v2"
	bolt "go.etcd.io/bbolt"

	"vigie/watchlist/command"
)

// checksum adds up the sealed records of a file, as they were written. A file that still has this sum holds the records of
// State, and none needs to be opened to know that.
type checksum struct {
	State State `cbor:"1,keyasint"`
	// Seed is secret, so that whoever takes a record out of the file can't make up for it in another.
	Seed uint64 `cbor:"2,keyasint"`
	Sum  uint64 `cbor:"3,keyasint"`
}

func newChecksum() *checksum {
	var seed [8]byte
	_, _ = rand.Read(seed[:]) // It never fails.
	return &checksum{Seed: binary.LittleEndian.Uint64(seed[:])}
}

// add takes a stored record into the sum. It does nothing for a file without a checksum.
func (c *checksum) add(b bucket, fileKey, sealed []byte) {
	if c != nil {
		c.Sum += c.hashRecord(b, fileKey, sealed)
	}
}

// remove undoes add.
func (c *checksum) remove(b bucket, fileKey, sealed []byte) {
	if c != nil {
		c.Sum -= c.hashRecord(b, fileKey, sealed)
	}
}

func (c *checksum) hashRecord(b bucket, fileKey, sealed []byte) uint64 {
	var hash xxhash.Digest
	hash.ResetWithSeed(c.Seed)
	var head [128]byte
	place := append(head[:0], b.name...)
	place = append(place, 0)
	place = binary.AppendUvarint(place, uint64(len(fileKey)))
	// Writing to a hash never fails.
	_, _ = hash.Write(append(place, fileKey...))
	_, _ = hash.Write(sealed)
	return hash.Sum64()
}

// readChecksum returns the checksum of the view's state. It returns nil if there is none, as after an earlier release has written.
func (v *View) readChecksum() *checksum {
	plain, err := v.g.sealer.Open(v.tx.Bucket(metaBucket).Get(metaChecksum), metaAD(metaChecksum))
	var c checksum
	if err != nil || command.Unmarshal(plain, &c) != nil || c.State != v.state {
		return nil
	}
	return &c
}

// putChecksum stores c as the checksum of a state. If c is nil, it removes the stored one.
func (g *generation) putChecksum(tx *bolt.Tx, c *checksum, st State) error {
	if c == nil {
		return tx.Bucket(metaBucket).Delete(metaChecksum)
	}
	c.State = st
	return g.putMeta(tx, metaChecksum, c)
}

// computeChecksum adds up the records that the file holds.
func (v *View) computeChecksum(seed uint64) checksum {
	c := checksum{State: v.state, Seed: seed}
	for _, b := range buckets() {
		stored := v.tx.Bucket([]byte(b.name))
		if stored == nil {
			continue // The file has not reached this bucket's format.
		}
		cursor := stored.Cursor()
		for key, sealed := cursor.First(); key != nil; key, sealed = cursor.Next() {
			v.noteScanned(sealed)
			c.add(b, key, sealed)
		}
	}
	return c
}

// Check returns ErrCorrupt if a record is damaged, missing or outdated. It is faster than Verify, because it compares the checksum
// and opens no record. If the checksum is missing or differs, Verify decides, and a sound file gets a new checksum.
func (s *Store) Check(ctx context.Context) error {
	v, err := s.View()
	if err != nil {
		return err
	}
	if stored := v.readChecksum(); stored != nil && v.computeChecksum(stored.Seed) == *stored && !v.hasUnknownBucket() {
		return v.Close()
	}
	// Damage that comes between the two readings must not get into the checksum, so verify reads last.
	fresh := v.computeChecksum(newChecksum().Seed)
	if err := errors.Join(v.verify(ctx), v.Close()); err != nil {
		return err
	}
	s.saveChecksum(fresh)
	return nil
}

// saveChecksum stores a checksum. It ignores a failure, such as a full disk, which only makes the next Check slow. If the state
// has changed since c was computed, readChecksum rejects c, and the next Check is slow too.
func (s *Store) saveChecksum(c checksum) {
	s.writer.Lock()
	defer s.writer.Unlock()
	if g := s.current.Load(); g != nil {
		_ = g.db.Update(func(tx *bolt.Tx) error { return g.putChecksum(tx, &c, c.State) })
	}
}
