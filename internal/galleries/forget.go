package galleries

import (
	"context"
	"errors"
	"fmt"
	"os"
)

// Forget drops from memory and files the faces that were gone by a raft index: of the
// present gallery, and of past ones whole. Searches before it can't be replayed any more.
func (s *Spaces) Forget(ctx context.Context, index uint64) error {
	var errs []error
	if cur := s.cur.Load(); cur != nil {
		if cur.keeper != nil {
			errs = append(errs, cur.keeper.Forget(ctx, index))
		} else {
			errs = append(errs, cur.gallery.Forget(ctx, index))
		}
	}
	for _, x := range s.past.list() {
		if x.until >= index {
			continue
		}
		s.past.turn <- struct{}{}
		if err := os.RemoveAll(s.past.folder(x)); err != nil {
			errs = append(errs, fmt.Errorf("remove a past gallery: %w", err))
		}
		<-s.past.turn
	}
	return errors.Join(errs...)
}

// Renew writes the present gallery's files anew, as they are sealed now, and removes those of
// past ones: searches under their calibrations can't be replayed any more.
func (s *Spaces) Renew(ctx context.Context) error {
	var errs []error
	if cur := s.cur.Load(); cur != nil && cur.keeper != nil {
		errs = append(errs, cur.keeper.Renew(ctx))
	}
	for _, x := range s.past.list() {
		s.past.turn <- struct{}{}
		if err := os.RemoveAll(s.past.folder(x)); err != nil {
			errs = append(errs, fmt.Errorf("remove a past gallery: %w", err))
		}
		<-s.past.turn
	}
	return errors.Join(errs...)
}
