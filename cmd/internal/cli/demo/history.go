package demo

import (
	"context"
	"fmt"
	"time"

	"golang.org/x/sync/errgroup"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

// historyDays is how long Utopia has been at work when the visitor comes.
const historyDays = 30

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
	work.SetLimit(3) // The node checks few passwords at a time.
	work.Go(func() error { return importCrowd(ctx, h.admin, h.cast.crowd) })
	for _, a := range homeAccounts {
		work.Go(func() error { return h.staff.addAccount(ctx, h.admin, a) })
	}
	for _, p := range h.cast.caught {
		work.Go(func() error {
			_, err := p.enrol(ctx, h.admin)
			return err
		})
	}
	return work.Wait()
}

// work goes through the days, up to the present. Every week has one case.
func (h *history) work(ctx context.Context) error {
	noon := time.Now().UTC().Truncate(24 * time.Hour).Add(12 * time.Hour)
	for daysAgo := historyDays; daysAgo >= 0; daysAgo-- {
		h.clock.jumpTo(noon.AddDate(0, 0, -daysAgo))
		var day errgroup.Group
		for i, key := range h.keys {
			travellers := len(h.keys) - i + (daysAgo*(i+2))%5 // The days and the posts differ.
			day.Go(func() error { return h.checkTravellers(ctx, key, travellers) })
		}
		if week := daysAgo / 7; daysAgo%7 == 2 && week < len(h.cast.caught) {
			day.Go(func() error { return h.handleCase(ctx, h.cast.caught[week]) })
		}
		if err := day.Wait(); err != nil {
			return fmt.Errorf("the work of %d days ago: %w", daysAgo, err)
		}
	}
	h.clock.jumpTo(time.Now())
	return nil
}

func (h *history) checkTravellers(ctx context.Context, key string, count int) error {
	desk, err := h.staff.connect(key)
	if err != nil {
		return err
	}
	for i := range count {
		if _, err := cli.SendMatch(ctx, desk, newNameSearch(passers[i%len(passers)], "1996-09-02"), nil); err != nil {
			return err
		}
	}
	return nil
}

// handleCase lets a namesake go, and then hands the wanted person over and closes the warrant.
func (h *history) handleCase(ctx context.Context, p *person) error {
	post := secondLine{staff: h.staff}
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
