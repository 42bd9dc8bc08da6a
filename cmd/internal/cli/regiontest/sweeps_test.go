package regiontest

import (
	"cmp"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"

	"vigie/api/apitest"
	"vigie/watchlist"
)

func TestEveryOperationHasItsRolesAndItsSample(t *testing.T) {
	for _, op := range listOperations(t) {
		if _, isListed := apitest.FindRoles(op.id); !isListed {
			t.Errorf("%s is not in the matrix of package apisweep", op.id)
		}
		if _, hasSample := samples[op.id]; op.needsSample && !hasSample {
			t.Errorf("%s needs a sample in samples_test.go", op.id)
		}
	}
	for id := range samples {
		findOperation(t, id)
	}
}

// sweep visits every operation at the post and at the home. It then checks that the nodes have kept nothing that they must not.
func (r *region) sweep(visit func(*site, operation)) {
	for _, op := range listOperations(r.t) {
		visit(r.post, op)
		visit(r.home, op)
	}
	r.checkTraces()
}

// TestRoleMatrixOnRealNodes sends each operation's sample for each role. An allowed role succeeds, and any other is refused and audited.
func TestRoleMatrixOnRealNodes(t *testing.T) {
	r := startRegion(t)
	r.checkDetector()
	unaudited := map[denial]bool{}
	r.sweep(func(s *site, op operation) {
		allowed, _ := apitest.FindRoles(op.id)
		if allowed == nil {
			s.nobody.checkAllowed(op)
			return
		}
		// A refused request changes nothing, so one serves for all who are refused.
		refused := s.staff[admin].draftRequest(op, samples[op.id])
		s.nobody.expect("unauthenticated", op, refused)
		for _, role := range apitest.ListRoles() {
			if s.staff[role] != nil && !slices.Contains(allowed, role) {
				s.staff[role].expect("forbidden", op, refused)
				unaudited[denial{s.staff[role].id, op.id}] = true
			}
		}
		for _, role := range allowed {
			if s.staff[role] != nil {
				s.staff[role].checkAllowed(op)
			}
		}
	})
	for _, event := range slices.Concat(r.home.listAuditEvents(), r.post.listAuditEvents()) {
		if watchlist.AuditKind(event.Kind) == watchlist.AuditDenied && event.Outcome == "forbidden" {
			delete(unaudited, denial{event.Principal, event.Operation})
		}
	}
	if len(unaudited) > 0 {
		t.Errorf("refusals without an audit event: %v", unaudited)
	}
}

// checkDetector makes sure that each kind of personal data is found in the answers that must show it.
func (r *region) checkDetector() {
	papers := "adjudications/" + r.home.stops["adjudication"] + "/attachment"
	var found dataKind
	for _, path := range []string{"entries", "entries/" + r.things["entry"], papers} {
		found |= r.data.find(r.home.staff[supervisor].do("GET", path, "").body)
	}
	if found != wholeList|travellerPapers {
		r.t.Errorf("only the kinds %b of personal data were found", found)
	}
}

type denial struct{ account, operation string }

// checkAllowed sends an operation's sample for a caller whose role may call it.
func (c *caller) checkAllowed(op operation) {
	from := samples[op.id]
	r := c.draftRequest(op, from)
	switch {
	case c.site == c.site.home:
		c.expect(cmp.Or(from.refusal, succeeded), op, r)
	case op.isOnStops:
		c.expect(cmp.Or(from.refusalAtPost, succeeded), op, r)
	default:
		// A post leaves most other work to its home, so its handler may refuse the sample.
		a := c.send(r)
		if a.status == http.StatusUnauthorized || a.outcome == "forbidden" || a.outcome == "invalid_request" {
			c.site.t.Errorf("%s by %s has not reached its handler: %s", op.id, c, a)
		}
	}
}

func (c *caller) expect(outcome string, op operation, r request) {
	c.site.t.Helper()
	if a := c.send(r); a.outcome != outcome {
		c.site.t.Errorf("%s %s by %s: want %s, got %s", op.id, r.query, c, outcome, a)
	}
}

// TestNothingSentIsRepeatedByRealNodes sends planted values in each part of a request, and personal data that a handler must refuse.
func TestNothingSentIsRepeatedByRealNodes(t *testing.T) {
	startRegion(t).sweep(func(s *site, op operation) {
		who := s.staff[admin]
		valid := who.draftRequest(op, samples[op.id])
		for _, query := range apitest.ListPlantedQueries() {
			who.send(request{method: op.method, path: valid.path, query: query, headers: apitest.MakePlantedHeaders()})
		}
		if pathParameter.MatchString(op.path) {
			spoilt := valid
			spoilt.path = pathParameter.ReplaceAllString(op.path, ".."+apitest.PlantedName)
			who.send(spoilt)
		}
		s.nobody.send(request{method: op.method, path: valid.path, headers: map[string]string{
			"Authorization": "Bearer " + apitest.PlantedCredential,
		}})
		for _, media := range op.media {
			for _, body := range slices.Concat(apitest.ListPlantedBodies(), s.data.listSpoiltBodies(valid.body)) {
				planted := valid
				planted.media, planted.body = media, body
				if strings.HasPrefix(media, "multipart/") {
					planted.media += "; boundary=" + apitest.PlantedName
				}
				who.send(planted)
			}
		}
		who.do("GET", "me", "") // The sweep would be idle if its caller had lost his session.
	})
}

var jsonString = regexp.MustCompile(`"[^"]*"`)

// listSpoiltBodies returns copies of a valid body in which one personal value has characters that the contract lets through.
func (p *personalData) listSpoiltBodies(body string) (spoilt []string) {
	for _, at := range jsonString.FindAllStringIndex(body, -1) {
		if p.find(body[at[0]:at[1]]) != 0 {
			end := at[1] - 1
			spoilt = append(spoilt, body[:end]+` \u0007\u202e<7`+body[end:])
		}
	}
	return spoilt
}

// TestSeedsOnRealNodes sends the fuzzer's seeds, with their own ids and with real ones. A seed for no operation goes to all.
func TestSeedsOnRealNodes(t *testing.T) {
	startRegion(t).sweep(func(s *site, op operation) {
		who := s.staff[admin]
		valid := who.draftRequest(op, samples[op.id])
		for _, seed := range apitest.ListSeeds() {
			if seed.Operation != "" && seed.Operation != op.id {
				continue
			}
			for _, path := range slices.Compact([]string{pathParameter.ReplaceAllString(op.path, seed.ID), valid.path}) {
				who.send(request{
					method: op.method, path: path, query: seed.Query, media: seed.Media, body: seed.Body, headers: valid.headers,
				})
			}
		}
		for _, target := range listOtherTargets(op) {
			from := samples[op.id]
			from.target = target
			who.send(who.draftRequest(op, from))
		}
		who.do("GET", "me", "") // The sweep would be idle if its caller had lost his session.
	})
}

// listOtherTargets returns the things in every state that an operation on an entry or a record may meet.
func listOtherTargets(op operation) []string {
	isOnEntry, isOnRecord := strings.HasPrefix(op.path, "/v1/entries/{"), strings.HasPrefix(op.path, "/v1/adjudications/{")
	switch {
	case isOnEntry && op.isHarmless:
		return []string{"entry", "merged", "foreign", "report"}
	case isOnEntry:
		return []string{"newMerged", "foreign", "report"}
	case isOnRecord && op.isHarmless:
		return []string{"adjudication", "waiting", "cleared", "discreet", "hitReport"}
	case isOnRecord && samples[op.id].target != "ownReferral":
		return []string{"newPrisoner", "newCleared", "hitReport"}
	}
	return nil
}
