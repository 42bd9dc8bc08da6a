package galleries

import (
	"context"
	"errors"
)

// Forget drops the faces that were gone by a raft index from memory and from the files, and removes the archives that
// ended before that index. Earlier searches can no longer be replayed.
func (m *Manager) Forget(ctx context.Context, index uint64) error {
	var errs []error
	if cur := m.cur.Load(); cur != nil {
		if cur.keeper != nil {
			errs = append(errs, cur.keeper.Forget(ctx, index))
		} else {
			errs = append(errs, cur.gallery.Forget(ctx, index))
		}
	}
	for _, x := range m.archives.list() {
		if x.until < index {
			errs = append(errs, m.archives.remove(x))
		}
	}
	return errors.Join(errs...)
}

// Renew rewrites the current gallery's files under the current key and removes all archives. Searches under earlier
// calibrations can no longer be replayed.
func (m *Manager) Renew(ctx context.Context) error {
	var errs []error
	if cur := m.cur.Load(); cur != nil && cur.keeper != nil {
		errs = append(errs, cur.keeper.Renew(ctx))
	}
	for _, x := range m.archives.list() {
		errs = append(errs, m.archives.remove(x))
	}
	return errors.Join(errs...)
}
