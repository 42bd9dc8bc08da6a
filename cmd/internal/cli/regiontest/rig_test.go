package regiontest

import (
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/cmd/internal/cli/account"
	"vigie/cmd/internal/cli/audit"
	"vigie/cmd/internal/cli/clitest"
	"vigie/cmd/internal/cli/feed"
	"vigie/cmd/internal/cli/list"
	"vigie/cmd/internal/cli/search"
	"vigie/cmd/internal/cli/stop"
	"vigie/cmd/internal/cli/upkeep"
)

const (
	// GuideShare is what two countries share if they pair as the guide does.
	GuideShare = "identity,documents,templates,reports"
	// PostName is the name of the edge post.
	PostName = "kidira"
	// Password is that of every account that AddAccount creates.
	Password = "another long sentence"
)

// Region is Senegal's home with one edge post, and Mali as its partner.
type Region struct {
	Home, Post, Partner *Site
	// PostLink and PartnerLink connect those two sites with the home.
	PostLink, PartnerLink Link

	t        testing.TB
	settings []string
	// homeAddress is where the post was told to find its home.
	homeAddress string
	// addHome and addPartner are the commands by which the other country adds that one.
	addHome, addPartner []string
}

// Site is a node, and its administrator's API key as an account.
type Site struct {
	*clitest.Node
	Operator *Account

	// keyFile is the country's offline key. staff are the accounts that AddAccount has signed in here.
	keyFile string
	staff   []*Account
}

// Account acts at one node, by commands or through the API.
type Account struct {
	*clitest.User
	API *client.Client

	login string
}

// Start runs the region until the test ends. Each country shares the groups in share, as for 'partner add --share'. Each setting is
// KEY=VALUE, and holds for all nodes.
func Start(t testing.TB, share string, settings ...string) *Region {
	t.Helper()
	r := &Region{t: t, settings: settings}
	r.Home = r.newSite(clitest.StartCountry(t, "SEN", settings...))
	r.Partner = r.newSite(clitest.StartCountry(t, "MLI", settings...))
	r.addHome, r.addPartner = append(r.makeCard(r.Home), "--share", share), append(r.makeCard(r.Partner), "--share", share)
	r.Home.Operator.OK(r.addPartner...)
	r.Partner.Operator.OK(r.addHome...)

	r.homeAddress = r.PostLink.addRelay(t, r.Home.PartnerAddr)
	r.startPost("add")
	return r
}

// ReplacePost has a spare machine take the place of the edge post. Nobody is signed in at the spare.
func (r *Region) ReplacePost() { r.startPost("replace") }

func (r *Region) startPost(command string) {
	var invited client.EdgePostInvitation
	r.Home.Operator.Decode(&invited, "cluster", "post", command, PostName, "--address", r.homeAddress)
	r.Post = r.newSite(clitest.StartPost(r.t, invited.Invitation, r.settings...))
}

func (r *Region) newSite(n *clitest.Node) *Site {
	return &Site{Node: n, Operator: &Account{User: r.newUser(n.ContextFile), API: n.API}}
}

func (r *Region) newUser(contextFile string) *clitest.User {
	user := clitest.NewUser(r.t, upkeep.ClusterCmd, account.LoginCmd, upkeep.StatusCmd, newUserCommand, list.DocumentCmd, list.EntryCmd,
		list.ExportCmd, list.ImportCmd, audit.TodayCmd, feed.PartnerCmd, stop.HitCmd, search.MatchCmd,
		audit.AuditCmd, feed.CountryCmd, account.KeyCmd)
	user.Env["VIGIE_CONTEXT"] = contextFile
	return user
}

func newUserCommand(env *cli.Env) *cobra.Command {
	return account.UserCmd(env, upkeep.ResetPasswordCmd(env))
}

// makeCard sets a country up behind the partners' link, and returns the command with which the other country adds it.
func (r *Region) makeCard(site *Site) []string {
	card := filepath.Join(r.t.TempDir(), "country.card")
	address := r.PartnerLink.addRelay(r.t, site.PartnerAddr)
	site.keyFile = card + ".key"
	var made struct{ Fingerprint string }
	site.Operator.Decode(&made, "partner", "init", card, "--name", "DPAF", "--key", site.keyFile, "--address", address)
	return []string{"partner", "add", card, "--fingerprint", made.Fingerprint}
}

// AddAccount creates a person's account and signs it in at a site. The home creates the staff of the post, so that needs the link.
// flags go to 'user add'.
func (r *Region) AddAccount(site *Site, login, role string, flags ...string) *Account {
	r.t.Helper()
	maker, args := site, append([]string{"user", "add", login, "--role", role}, flags...)
	if site == r.Post {
		maker = r.Home
		args = append(args, "--post", PostName)
	}
	var created struct {
		Password string `json:"one_time_password"`
	}
	maker.Operator.Decode(&created, args...)
	clitest.Await(r.t, "the node has the account", func() bool {
		return strings.Contains(site.Operator.OK("user", "list", "--json"), `"`+login+`"`)
	})

	account := &Account{login: login}
	r.signIn(site, account, created.Password+"\n"+Password)
	site.staff = append(site.staff, account)
	return account
}

// signIn gives an account a new session at a site. input holds the passwords that the command asks for.
func (r *Region) signIn(site *Site, account *Account, input string) {
	r.t.Helper()
	contextFile := filepath.Join(r.t.TempDir(), "context.json")
	user := r.newUser(contextFile)
	user.Input = input + "\n"
	user.OK("login", account.login, "--server", site.URL, "--ca", site.CAFile)
	user.Input = ""
	link, err := cli.ReadContext(contextFile)
	if err != nil {
		r.t.Fatal(err)
	}
	api, err := cli.NewClient(link, 2*time.Minute, 0)
	if err != nil {
		r.t.Fatal(err)
	}
	account.User, account.API = user, api
}
