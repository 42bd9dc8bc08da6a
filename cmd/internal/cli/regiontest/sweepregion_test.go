package regiontest

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"vigie/api/apitest"
	"vigie/api/client"
	"vigie/internal/testkit"
	"vigie/watchlist"
)

const (
	officer    = watchlist.RoleOfficer
	supervisor = watchlist.RoleSupervisor
	admin      = watchlist.RoleAdministrator
	keeper     = watchlist.RoleKeeper
	auditor    = watchlist.RoleAuditor
)

// region is what one test sweeps.
type region struct {
	t                   *testing.T
	nodes               *Region
	home, post, partner *site
	// colleague is a second administrator at the home.
	colleague *caller
	data      *personalData
	// things holds the values that the samples of all sites may name.
	things map[string]string
	// unused holds the warrants for takeWarrant.
	unused []warrant
	// serial makes names unique.
	serial int
}

// site is one node with its callers.
type site struct {
	*region
	*Site
	name   string
	client *http.Client
	// staff has a caller of each role. key is an administrator's API key.
	staff       map[watchlist.Role]*caller
	key, nobody *caller
	// stops holds the ids of the site's lasting records, by the names that the samples use.
	stops map[string]string
}

// startRegion runs and fills the nodes. The test ends with checkTraces.
func startRegion(t *testing.T) *region {
	testkit.MarkSize(t, testkit.Medium)
	t.Parallel()
	return fillRegion(t, Start(t, GuideShare, "log.level=debug", "api.metrics_need_key=true"))
}

// fillRegion gives running nodes their staff and their lasting things.
func fillRegion(t *testing.T, nodes *Region) *region {
	r := &region{t: t, nodes: nodes, data: newPersonalData()}
	r.home = r.addSite("the home", nodes.Home, apitest.ListRoles())
	isKeeper := func(role watchlist.Role) bool { return role == keeper } // A post keeps no list, and refuses that role.
	r.post = r.addSite("the post", nodes.Post, slices.DeleteFunc(apitest.ListRoles(), isKeeper))
	r.partner = r.addSite("the partner", nodes.Partner, []watchlist.Role{officer, supervisor, admin})
	r.colleague = r.home.addPerson(admin, `"post":"Dakar"`)
	r.fill()
	return r
}

func (r *region) addSite(name string, node *Site, roles []watchlist.Role) *site {
	s := &site{region: r, Site: node, name: name, client: newHTTPClient(r.t, node.CAFile), staff: map[watchlist.Role]*caller{}}
	s.nobody = &caller{site: s, name: "nobody"}
	s.key = &caller{site: s, name: "an administrator's key", role: admin, credential: node.Key, sees: wholeList}
	for _, role := range roles {
		s.staff[role] = s.addPerson(role, `"post":"Rosso"`)
	}
	return s
}

// addPerson creates an account and signs it in. fields are further members of the request.
func (s *site) addPerson(role watchlist.Role, fields string) *caller {
	c := &caller{site: s, name: s.makeUnique(string(role)), role: role, sees: seenBy[role]}
	s.key.do("POST", "users",
		fmt.Sprintf(`{"login":%q,"password":%q,"role":%q,"must_change":false,%s}`, c.name, Password, role, fields))
	c.signIn()
	return c
}

// appoint lets an account of the post decide.
func (r *region) appoint(c *caller) {
	awaitDone(r.t, "the home knows the post's account", func() bool {
		path := "edge-posts/" + PostName + "/accounts/" + c.id
		return r.home.key.try("PUT", path, `{"decides":true,"disabled":false}`).outcome == succeeded
	})
	awaitDone(r.t, "the post knows of the appointment", func() bool {
		const noRecord = "SEN-0192f0c1-6666-8abc-8def-0123456789ab"
		return c.try("POST", "adjudications/"+noRecord+"/verdicts", `{"verdict":"possible"}`).outcome == "not_found"
	})
}

// awaitDone waits until isDone reports true. Unlike clitest.Await it goes on after a failure, so that a sweep reports all that it finds.
func awaitDone(t *testing.T, what string, isDone func() bool) {
	t.Helper()
	for deadline := time.Now().Add(time.Minute); !isDone(); time.Sleep(10 * time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatalf("waited in vain until %s", what)
		}
	}
}

func (r *region) makeUnique(name string) string {
	r.serial++
	return fmt.Sprint(name, "-", r.serial)
}

// checkTraces fails the test if a log, an audit event or a metric holds personal data or a planted value.
func (r *region) checkTraces() {
	for _, s := range []*site{r.home, r.post, r.partner} {
		events, err := json.Marshal(s.listAuditEvents())
		must(r.t, err)
		for _, trace := range []struct{ name, text, proof string }{
			{"audit log", string(events), `"operation":"giveVerdict"`},
			{"metrics", s.key.exchange(request{method: "GET", path: "/metrics"}).body, `operation="giveVerdict"`},
			{"log", s.DebugLog.String(), `"operation":"giveVerdict"`},
		} {
			what := "the " + trace.name + " of " + s.name
			r.data.check(r.t, what, trace.text, 0)
			if !strings.Contains(trace.text, trace.proof) {
				r.t.Errorf("%s lacks the requests, so it was searched in vain", what)
			}
		}
	}
}

func (s *site) listAuditEvents() (events []client.AuditEvent) {
	for query := "limit=500"; ; {
		var page client.AuditPage
		a := s.key.exchange(request{method: "GET", path: "/v1/audit", query: query})
		must(s.t, json.Unmarshal([]byte(a.body), &page))
		events = append(events, page.Items...)
		if page.Next == "" {
			return events
		}
		query = "limit=500&cursor=" + url.QueryEscape(page.Next)
	}
}
