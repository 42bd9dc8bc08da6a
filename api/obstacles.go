package api

import (
	"context"

	"golang.org/x/sync/errgroup"

	"vigie/api/gen"
	"vigie/watchlist"
)

// PartnerObstacle is one reason why nothing reaches a partner, or nothing comes from it. The contract lists the codes.
type PartnerObstacle struct {
	// Receiving is true if the obstacle is to the partner's list coming here.
	Receiving            bool
	Code, Detail, Remedy string
}

// ObstacleFinder says why nothing flows. Deps.Partners may implement it.
type ObstacleFinder interface {
	// Obstacles may read the whole list and ask the partner, for a few seconds. held is zero if nothing was received.
	Obstacles(ctx context.Context, p PartnerStatus, held watchlist.PartnerList) ([]PartnerObstacle, error)
}

// describePartners returns partners with their obstacles. The partners are examined at the same time.
func (s *service) describePartners(ctx context.Context, all ...PartnerStatus) ([]gen.Partner, error) {
	out := mapAll(all, s.partnerOut)
	finder, ok := s.deps.Partners.(ObstacleFinder)
	if !ok {
		return out, nil
	}
	var searches errgroup.Group
	for i, p := range all {
		held, _ := s.findReceivedList(p.Card.Country)
		searches.Go(func() error {
			found, err := finder.Obstacles(ctx, p, held)
			out[i].Obstacles = mapOrNil(found, obstacleOut)
			return err
		})
	}
	return out, searches.Wait()
}

func obstacleOut(o PartnerObstacle) gen.PartnerObstacle {
	direction := "sending"
	if o.Receiving {
		direction = "receiving"
	}
	return gen.PartnerObstacle{Direction: direction, Code: o.Code, Detail: o.Detail, Remedy: o.Remedy}
}
