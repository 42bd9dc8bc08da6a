package regiontest

import (
	"crypto/tls"
	"crypto/x509"
	"net/http"
	"os"
	"slices"
	"strings"
	"testing"

	"vigie/api/client"
	"vigie/cmd/internal/cli/clitest"
	"vigie/internal/testkit"
)

func readCA(t *testing.T, file string) []byte {
	text, err := os.ReadFile(file)
	testkit.Must(t, err)
	return text
}

// isTrusted reports whether a tablet that has the ca.pem of one node accepts a post under a host.
func isTrusted(t *testing.T, caFile string, post *clitest.Node, host string) bool {
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(readCA(t, caFile))
	dialer := tls.Dialer{Config: &tls.Config{RootCAs: roots, ServerName: host}}
	conn, err := dialer.DialContext(t.Context(), "tcp", strings.TrimPrefix(post.URL, "https://"))
	return err == nil && conn.Close() == nil
}

// awaitRefused waits until the home has heard of a post's hosts, and has refused exactly these.
func awaitRefused(t *testing.T, r *Region, name string, hosts ...string) {
	t.Helper()
	clitest.Await(t, "the home has refused the right hosts", func() bool {
		var posts client.EdgePostList
		r.Home.Operator.Decode(&posts, "cluster", "post", "list", name)
		return slices.ContainsFunc(posts.Items, func(p client.EdgePost) bool {
			if p.State != client.EdgePostStateJoined || p.Hosts == nil || p.RefusedHosts == nil {
				return p.State == client.EdgePostStateJoined && p.Hosts != nil && len(hosts) == 0
			}
			isTask := slices.ContainsFunc(*p.Problems, func(x client.PostProblem) bool { return x.Code == "host_refused" })
			return isTask && slices.Equal(*p.RefusedHosts, hosts)
		})
	})
}

func TestEachHostBelongsToOneMachine(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	t.Parallel()
	r := Start(t, GuideShare)
	home := r.Home.Operator
	addPost := func(command, name, hosts string) *clitest.Node {
		var invited client.EdgePostInvitation
		home.Decode(&invited, "cluster", "post", command, name, "--address", r.homeAddress)
		return clitest.StartPost(t, invited.Invitation, "advertise.hosts="+hosts)
	}
	awaitTrust := func(post *clitest.Node, host string) {
		t.Helper()
		clitest.Await(t, "the home's file serves for "+host, func() bool { return isTrusted(t, r.Home.CAFile, post, host) })
	}
	rosso := addPost("add", "rosso", "[rosso.example]")
	awaitTrust(rosso, "rosso.example")

	// A name above another machine's would cover that one too.
	diama := addPost("add", "diama", "[diama.example, rosso.example, example]")
	awaitTrust(diama, "diama.example")
	awaitRefused(t, r, "diama", "example", "rosso.example")
	if isTrusted(t, r.Home.CAFile, diama, "rosso.example") || !isTrusted(t, diama.CAFile, diama, "rosso.example") {
		t.Error("a refused host must work with the post's own file alone")
	}
	home.Fails(1, "belongs to rosso", "cluster", "post", "host", "diama", "ROSSO.example")
	home.Fails(1, "without a port", "cluster", "post", "host", "diama", "10.0.0.9:8443")

	// The thief keeps the voucher of a stolen machine, so nobody gets its host. That of a machine that was merely replaced is free.
	home.OK("cluster", "stolen", "rosso")
	addPost("replace", "rosso", "[rosso.example, spare.example]")
	awaitRefused(t, r, "rosso", "rosso.example")
	successor := addPost("replace", "diama", "[diama.example]")
	awaitTrust(successor, "diama.example")

	// Only an administrator gives a post another host than it had at first.
	home.OK("cluster", "post", "host", "diama", "127.0.0.1")
	clitest.Await(t, "the post has lost its host", func() bool { return !isTrusted(t, r.Home.CAFile, successor, "diama.example") })
	awaitRefused(t, r, "diama", "::1", "diama.example", "localhost")
	home.OK("cluster", "post", "host", "diama", "127.0.0.1", "::1", "localhost", "diama.example")
	awaitTrust(successor, "diama.example")
}

// askWithKey returns the status with which a site answers a key.
func askWithKey(t *testing.T, site *Site, secret string) int {
	c, err := client.New(client.Config{Server: site.URL, CA: readCA(t, site.CAFile), Credential: secret})
	testkit.Must(t, err)
	defer c.CloseIdleConnections()
	answer, err := c.GetMe(t.Context())
	testkit.Must(t, err)
	answer.Body.Close()
	return answer.StatusCode
}

func TestGateKeysTravelLikeStaff(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	t.Parallel()
	r := Start(t, GuideShare)
	home := r.Home.Operator
	create := func(label, role, post string) (key client.KeyCreated) {
		home.Decode(&key, "key", "create", label, "--role", role, "--post", post)
		return key
	}
	awaitAnswer := func(site *Site, key client.KeyCreated, status int) {
		t.Helper()
		if status == http.StatusOK {
			// Each try with a key that has not arrived would count towards the limit of wrong keys.
			clitest.Await(t, "the arrival of "+key.Key.Label, func() bool { return strings.Contains(site.Operator.OK("key", "list"), key.Key.Id) })
		}
		clitest.Await(t, "the answer to "+key.Key.Label, func() bool { return askWithKey(t, site, key.Secret) == status })
	}
	office, elsewhere := create("office", "administrator", PostName), create("elsewhere", "officer", "rosso")
	first, second := create("first", "officer", "Kidira"), create("second", "officer", PostName)
	third := create("third", "supervisor", PostName)
	awaitAnswer(r.Post, third, http.StatusOK)
	for key, want := range map[string]int{first.Secret: 200, office.Secret: 401, elsewhere.Secret: 401} {
		if got := askWithKey(t, r.Post, key); got != want {
			t.Errorf("the post answers a key with %d, and not %d", got, want)
		}
	}
	clitest.Await(t, "the home knows that the post has the key", func() bool {
		var posts client.EdgePostList
		home.Decode(&posts, "cluster", "post", "list")
		return slices.ContainsFunc(*posts.Items[0].Accounts, func(a client.PostAccount) bool { return a.Id == first.Key.Id && !a.Closed })
	})
	backup := r.Home.BackUp()

	r.PostLink.Cut()
	home.Has(home.OK("key", "revoke", first.Key.Id), "kidira accepts it until its next contact")
	r.Post.Operator.OK("key", "revoke", second.Key.Id)
	r.PostLink.Mend()
	awaitAnswer(r.Post, first, http.StatusUnauthorized)
	awaitAnswer(r.Home, second, http.StatusUnauthorized)

	// A restore opens no key again, and leaves none that the home cannot end.
	lost := create("lost", "officer", PostName)
	awaitAnswer(r.Post, lost, http.StatusOK)
	r.Restore(r.Home, backup)
	awaitAnswer(r.Home, first, http.StatusUnauthorized)
	clitest.Await(t, "the home sees the key that it has lost", func() bool {
		code, _, _ := home.Run("cluster", "post", "account", PostName, "lost", "--disabled")
		return code == 0
	})
	awaitAnswer(r.Post, lost, http.StatusUnauthorized)
	awaitAnswer(r.Post, first, http.StatusUnauthorized)
	awaitAnswer(r.Post, third, http.StatusOK)

	// A spare gets the keys, unless a thief has seen them.
	r.ReplacePost()
	awaitAnswer(r.Post, third, http.StatusOK)
	home.OK("cluster", "stolen", PostName)
	r.ReplacePost()
	awaitAnswer(r.Post, create("new", "officer", PostName), http.StatusOK)
	awaitAnswer(r.Post, third, http.StatusUnauthorized)
	awaitAnswer(r.Home, third, http.StatusUnauthorized)
}
