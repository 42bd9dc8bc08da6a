package demo

import (
	"context"
	"fmt"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

// historyDays is how long Utopia has been at work when the visitor comes.
const historyDays = 30

// caseDays says how many days ago there were cases, two on each day. Each such day costs two sign-ins, which are slow.
// Today shows an ended stop among its tasks for 48 hours, so the last cases are older than that at any hour of the day.
var caseDays = []int{23, 3}

// deskPosts are the posts whose desks ask the centre.
var deskPosts = []string{centralPost, "Aéroport", "Port"}

// passers are the names of travellers whom nobody wants.
var passers = []string{"Awa Tendeng", "Paul Manga", "Inês Tavares", "Lucie Badiate", "Jonas Weidmar", "Hélène Bassène"}

// history does a month of a country's work, through the API of a node whose clock it moves.
type history struct {
	clock *pastClock
	staff *staff
	admin *client.Client
	cast  *cast
	// keys has the API key of each of deskPosts.
	keys []string
}

// open makes the accounts, the keys and the list.
func (h *history) open(ctx context.Context) error {
	for _, post := range deskPosts {
		key, err := addOfficerKey(ctx, h.admin, post)
		if err != nil {
			return err
		}
		h.keys = append(h.keys, key)
	}
	var work errgroup.Group
	work.Go(func() error { return importCrowd(ctx, h.admin, h.cast.crowd) })
	work.Go(func() error { return h.staff.addAccounts(ctx, h.admin, firstAccounts) })
	for _, p := range h.cast.caught {
		work.Go(func() error {
			_, err := p.enrol(ctx, h.admin)
			return err
		})
	}
	return work.Wait()
}

// work goes through the days, up to the present.
func (h *history) work(ctx context.Context) error {
	noon := time.Now().UTC().Truncate(24 * time.Hour).Add(12 * time.Hour)
	for daysAgo := historyDays; daysAgo >= 0; daysAgo-- {
		h.clock.jumpTo(noon.AddDate(0, 0, -daysAgo))
		var day errgroup.Group
		for i, key := range h.keys {
			travellers := len(h.keys) - i + (daysAgo*(i+2))%5 // The days and the posts differ.
			for n := range travellers {
				day.Go(func() error { return h.checkTraveller(ctx, key, passers[n%len(passers)]) })
			}
		}
		if at := slices.Index(caseDays, daysAgo); at >= 0 {
			day.Go(func() error { return h.handleCases(ctx, h.cast.caught[2*at:2*at+2]) })
		}
		if err := day.Wait(); err != nil {
			return fmt.Errorf("the work of %d days ago: %w", daysAgo, err)
		}
	}
	h.clock.jumpTo(time.Now())
	return nil
}

func (h *history) checkTraveller(ctx context.Context, key, name string) error {
	desk, err := h.staff.connect(key)
	if err != nil {
		return err
	}
	_, err = cli.SendMatch(ctx, desk, newNameSearch(name, "1996-09-02"), nil)
	return err
}

func (h *history) handleCases(ctx context.Context, wanted []*person) error {
	if err := h.staff.signInAll(ctx, "chief", "supervisor"); err != nil {
		return err
	}
	for _, p := range wanted {
		if err := h.handleCase(ctx, p); err != nil {
			return err
		}
	}
	return nil
}

// handleCase lets a namesake go, and then hands the wanted person over and closes the warrant.
func (h *history) handleCase(ctx context.Context, p *person) error {
	post := secondLine{staff: h.staff, deskKey: h.keys[0]}
	for _, isWanted := range []bool{false, true} {
		record, err := post.refer(ctx, p.comeToDesk(nil))
		if err != nil {
			return err
		}
		if err := post.closeStop(ctx, record, isWanted); err != nil {
			return err
		}
	}
	return p.withdraw(ctx, h.admin, client.EndKindExecuted)
}
