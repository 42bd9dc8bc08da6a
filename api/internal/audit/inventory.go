package audit

import (
	"cmp"
	"context"
	"errors"
	"sort"
	"strings"
	"time"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/access"
	"vigie/api/internal/request"
	"vigie/cluster/registry"
	"vigie/index/listing"
	"vigie/watchlist"
	"vigie/watchlist/sharing"
)

// leastOfBasis is how many entries must share a legal basis for its text to be shown. A rarer one may name a case.
const leastOfBasis = 5

// Inventory tells auditors what is held and who gets it, without the lists that only administrators may read.
type Inventory struct {
	*request.Env
	Access   *access.Filter
	Partners interface {
		ListPartners(context.Context, gen.ListPartnersRequestObject) (gen.ListPartnersResponseObject, error)
		GetSharingPolicy(context.Context, gen.GetSharingPolicyRequestObject) (gen.GetSharingPolicyResponseObject, error)
	}
}

// GetInventory returns the facts of the papers for a data protection authority.
func (h *Inventory) GetInventory(ctx context.Context, _ gen.GetInventoryRequestObject) (gen.GetInventoryResponseObject, error) {
	v, err := h.Access.BeginRead(ctx, true, 0)
	if err != nil {
		return nil, err
	}
	out := client.Inventory{Accounts: map[string]int{}, ByLegalBasis: map[string]int{}, ByAge: []int{}}
	h.countEntries(v, &out)
	err = errors.Join(h.listUsers(&out), h.listPartners(ctx, &out))
	return gen.GetInventory200JSONResponse(out), err
}

func (h *Inventory) countEntries(v access.Visibility, out *client.Inventory) {
	const year = 365 * 24 * time.Hour
	own := h.Node.Cluster.Origin()
	now, bases := h.Access.Now().UnixMilli(), map[string]int{}
	getAge := func(r *listing.Row) int { return max(int((now-r.CreatedAt)/year.Milliseconds()), 0) }
	for run := range h.Node.Listing.EachBasis() {
		sample := run[0].Kind.Value().MakeSample()
		if sample.Origin.Country != own.Country {
			continue
		}
		basis := ""
		if v.GroupsOf(sample).Has(sharing.Case) {
			basis = strings.TrimSpace(run[0].LegalBasis)
		}
		bases[basis] += len(run)
		for len(run) > 0 {
			age := getAge(run[0])
			count := sort.Search(len(run), func(i int) bool { return getAge(run[i]) < age })
			for len(out.ByAge) <= age {
				out.ByAge = append(out.ByAge, 0)
			}
			out.ByAge[age] += count
			run = run[count:]
		}
	}
	for basis, count := range bases {
		if count < leastOfBasis {
			basis = ""
		}
		out.ByLegalBasis[basis] += count
	}
}

// listUsers adds this country's accounts, programs and edge posts.
func (h *Inventory) listUsers(out *client.Inventory) error {
	users, errUsers := h.Node.Accounts.Users()
	for _, u := range users {
		if !u.Disabled {
			out.Accounts[string(u.Role)]++
		}
	}
	keys, errKeys := registry.APIKeys.List(h.Node.Accounts)
	for _, k := range keys {
		if !k.Revoked && (k.ExpiresAt == 0 || k.ExpiresAt > h.Access.Now().UnixMilli()) {
			out.Programs = append(out.Programs, client.InventoryRecipient{Name: k.Label, Place: k.Post, Role: string(k.Role)})
		}
	}
	posts, errPosts := h.Node.Posts.EdgePosts()
	for _, p := range posts {
		if p.JoinedAt != 0 {
			out.Posts = append(out.Posts, client.InventoryRecipient{Name: p.Name, Sent: int64(p.Records), Removed: p.RemovedAt != 0})
		}
	}
	return errors.Join(errUsers, errKeys, errPosts)
}

func (h *Inventory) listPartners(ctx context.Context, out *client.Inventory) error {
	listed, errPartners := h.Partners.ListPartners(ctx, gen.ListPartnersRequestObject{})
	page, _ := listed.(gen.ListPartners200JSONResponse)
	for _, p := range page.Items {
		out.Partners = append(out.Partners, client.InventoryRecipient{
			Name: p.Name, Place: p.Country, Sent: p.Sending.Records, ReceivedEntries: p.Receiving.Entries, ReceivedReports: p.Receiving.Reports,
		})
	}
	read, errPolicy := h.Partners.GetSharingPolicy(ctx, gen.GetSharingPolicyRequestObject{})
	policy, _ := read.(gen.GetSharingPolicy200JSONResponse)
	out.Policy = client.SharingPolicy(policy)
	if u, err := h.Node.Accounts.User(watchlist.UserID(policy.DecidedBy)); err == nil {
		out.PolicyDecider = cmp.Or(u.FullName, u.Login)
	}
	return errors.Join(errPartners, errPolicy)
}
