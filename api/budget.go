package api

import (
	"context"
	"math"
	"slices"

	"github.com/labstack/echo/v4"

	"vigie/api/gen"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

var (
	browsingStopped = gen.Advice{
		Fr: "Ce compte a consulté bien plus que le travail d’une journée : sa consultation de la liste est arrêtée. " +
			"Les contrôles frontaliers et la file de deuxième ligne continuent. Un administrateur peut lever l’arrêt.",
		En: "This account has looked up far more than a day’s work: its browsing of the list is stopped. " +
			"Border checks and the second line’s queue go on. An administrator can lift the stop.",
		Pt: "Esta conta consultou muito mais do que o trabalho de um dia: a sua consulta da lista está parada. " +
			"Os controlos de fronteira e a fila da segunda linha continuam. Um administrador pode levantar a paragem.",
	}
	facesStopped = gen.Advice{
		Fr: "Les photos de ce compte ont fait sortir la même fiche des centaines de fois. Contrôlez sans photo, et voyez l’administrateur.",
		En: "This account’s photos have brought up the same entry hundreds of times. Check without a photo, and see the administrator.",
		Pt: "As fotos desta conta fizeram sair a mesma ficha centenas de vezes. Controle sem foto e fale com o administrador.",
	}
)

// isStopped reports whether an account's browsing is stopped at this node. An administrator's never is.
func (s *Server) isStopped(account string, role watchlist.Role) bool {
	return role != watchlist.RoleAdministrator && s.opt.Spent(account)
}

// checkRequest refuses a search, read or export of a person whose browsing is stopped, unless it
// is work on a traveller. The purpose of a match is not known yet: budgetedMatcher judges it.
func (s *Server) checkRequest(ec echo.Context, c *call) error {
	discloses := c.op.audit == watchlist.AuditSearch || c.op.audit == watchlist.AuditRead || c.op.audit == watchlist.AuditExport
	if !discloses || c.op.id == "match" || c.op.id == "matchManifest" || c.caller.Machine || !s.isStopped(c.caller.ID, c.caller.Role) {
		return nil
	}
	if work, err := s.isDeskWork(ec, c); err != nil || work {
		return err
	}
	c.recordDenial()
	return &apiError{code: "budget_spent", advice: browsingStopped}
}

// isDeskWork reports whether a read belongs to a border check or to a supervisor's queue.
func (s *Server) isDeskWork(ec echo.Context, c *call) (bool, error) {
	entry := watchlist.EntryID(ec.Param("entry"))
	switch {
	case c.op.id == "readMrz" || c.op.id == "scanMrz" || c.op.id == "readChip", c.op.id == "listMyReferrals" || c.op.id == "getMyShift":
		return true, nil
	case c.op.id == "getFacePhoto" && s.showedEntry(c, ec.QueryParam("receipt"), entry):
		return true, nil
	case c.caller.Role != watchlist.RoleSupervisor:
		return false, nil
	case c.op.id == "getEntry" || c.op.id == "getFacePhoto":
		return s.isInQueue(entry)
	}
	return watchlist.ReadsQueue(c.op.id), nil
}

// isInQueue reports whether an entry came up for a traveller who was referred, here or abroad.
// It reads all such records, and so is asked about stopped accounts alone.
func (s *Server) isInQueue(id watchlist.EntryID) (bool, error) {
	records, err := s.deps.Adjudications.Adjudications(watchlist.AdjudicationQuery{Limit: math.MaxInt})
	if err != nil || slices.ContainsFunc(records, func(a watchlist.Adjudication) bool { return a.Encounter.Entry == id }) {
		return err == nil, err
	}
	reports, err := s.deps.Adjudications.HitReports()
	return slices.ContainsFunc(reports, func(r watchlist.HitReport) bool { return r.Entry == id }), err
}

// budgetedMatcher holds the searches of people to their budgets. A border check is refused only for its faces, and only to an
// account that seems to be working out a listed person's face.
type budgetedMatcher struct {
	Matcher
	server *Server
}

// Match implements Matcher.
func (m budgetedMatcher) Match(ctx context.Context, p watchlist.Probe) (*watchlist.Lead, error) {
	c := callOf(ctx)
	switch {
	case c.caller.Machine || !m.server.isStopped(c.caller.ID, c.caller.Role):
	case p.Purpose != watchlist.PurposeBorderCheck:
		c.recordDenial()
		return nil, &apiError{code: "budget_spent", advice: browsingStopped}
	case len(p.Photos)+len(p.Templates) > 0 && m.server.opt.FacesSpent(c.caller.ID):
		c.recordDenial()
		return nil, &apiError{code: "budget_spent", advice: facesStopped}
	}
	return m.Matcher.Match(ctx, p)
}

// LiftStop lets a stopped account go on, at every node.
func (s *service) LiftStop(ctx context.Context, req gen.LiftStopRequestObject) (gen.LiftStopResponseObject, error) {
	c := callOf(ctx)
	c.event.Subject, c.event.Reason, c.event.Changes = req.User, req.Body.Reason, []string{"stop_lifted"}
	idem := newIdempotency(req.Params.IdempotencyKey, req.User, req.Body)
	r, err := s.propose(ctx, idem, command.StopLift{User: watchlist.UserID(req.User)})
	if hasCode(err, "same_person") {
		const detail = "Nobody lifts their own stop, nor does a key that they made: ask another administrator."
		return nil, &apiError{code: "self_change", detail: detail}
	}
	return gen.LiftStop200JSONResponse(writtenOut(r)), err
}
