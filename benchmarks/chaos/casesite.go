package chaos

import (
	"context"
	"errors"
	"net/http"

	"vigie/api/client"
	"vigie/benchmarks"
	"vigie/cluster/clustertest"
)

type object = map[string]any

type sideName string

const (
	atVoters sideName = "at voters"
	atPost   sideName = "at the post"
)

// side is the voters together, or the edge post.
type side struct {
	name sideName
	// office is the post that the accounts of its staff name.
	office string
	sites  []*site
	// adminKey, officer and supervisor are credentials that work at each site.
	adminKey, officer, supervisor string
	// administrator is a session, since a key exports no court file. Only the voters have one.
	administrator string
}

func newSide(name sideName, office string, c *clustertest.Cluster) *side {
	s := &side{name: name, office: office, adminKey: c.Admin.Key}
	for i := range c.Len() {
		s.sites = append(s.sites, &site{side: s, name: c.Name(i), url: c.URL(i), client: c.Client()})
	}
	if name == atPost {
		s.sites[0].name = PostName
	}
	return s
}

// site is one machine.
type site struct {
	side      *side
	name, url string
	client    *http.Client
}

// desk is where somebody works. It uses one machine of its side until that fails.
type desk struct {
	*side
	at int
}

func (d *desk) getSite() *site { return d.sites[d.at%len(d.sites)] }

type request struct {
	token, method, path, idempotencyKey string
	body                                object
}

// send makes one request, within the timeout of the client. out is nil, a *[]byte for the answer as it is, or a pointer to decode into.
func (s *site) send(ctx context.Context, r request, out any) error {
	req := benchmarks.Request{Method: r.method, URL: s.url + r.path, APIKey: r.token, IdempotencyKey: r.idempotencyKey}
	if r.body == nil {
		return req.Call(ctx, s.client, nil, out)
	}
	return req.Call(ctx, s.client, r.body, out)
}

// record is what is read of a lead's record.
type record struct {
	Status    client.Verdict
	Unsent    bool
	Steps     []verdict
	FollowUps []measure `json:"follow_ups"`
	Stop      struct{ Instruction struct{ Order client.Order } }
}

// verdict is told from all others by its note.
type verdict struct {
	Verdict client.Verdict
	Note    string
}

type measure struct{ Measure client.Measure }

func (s *site) readRecord(ctx context.Context, id string) (r record, err error) {
	err = s.send(ctx, request{token: s.side.supervisor, method: http.MethodGet, path: "/v1/adjudications/" + id}, &r)
	return r, err
}

// search returns the entries that a person's papers find, and the whole lead.
func (s *site) search(ctx context.Context, token string, p *person) (entries []string, lead client.Lead, err error) {
	err = s.send(ctx, request{token: token, method: http.MethodPost, path: "/v1/match", body: object{
		"names": []object{{"full": p.name}}, "birth": object{"date": p.birth}, "documents": p.listDocuments(),
		"purpose": "border_check", "reason": "chaos",
	}}, &lead)
	for _, c := range lead.Candidates {
		entries = append(entries, c.EntryId)
	}
	return entries, lead, err
}

// isDisabled fails for an account that the machine does not hold.
func (s *site) isDisabled(ctx context.Context, id string) (bool, error) {
	var users client.UserList
	if err := s.send(ctx, request{token: s.side.adminKey, method: http.MethodGet, path: "/v1/users?consistency=local"}, &users); err != nil {
		return false, err
	}
	for _, u := range users.Items {
		if u.Id == id {
			return u.Disabled, nil
		}
	}
	return false, errors.New("there is no account " + id)
}
