//go:build e2e

package e2e

import (
	"net/http"
	"strings"
	"testing"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/node/account/authtest"
)

// TestE2EPostsCheckAsTheirHome: the home names a post that lacks its face engine and its second factor. Once the post has passkeys,
// a device keeps a supervisor's passkeys for both.
func TestE2EPostsCheckAsTheirHome(t *testing.T) {
	t.Parallel()
	models, _ := needFaces(t)
	const password = "une longue phrase de poste"
	o := &outpost{t: t, link: clustertest.NewLink(t)}
	o.home = startNodes(t, clustertest.Options{Nodes: 1, Faces: true, ModelsDir: models, Set: map[string]string{
		"listen.partners": "127.0.0.1:0", "sign_in.domain": "localhost", "sign_in.both": "[supervisor]",
	}})
	o.homeV = newCLI(t, o.home)
	o.link.LeadTo(partnerAddr(t, o.home, 0))
	o.join()
	account := map[string]any{"login": "awa", "password": password, "role": "supervisor", "post": "kidira", "must_change": false}
	call(t, o.home, 0, "POST", "/v1/users", mustJSON(t, account)).expect(t, http.StatusCreated)
	o.homeV.until([]string{"Detector: none there, hog here.", "a password alone opens"}, "cluster", "post", "list")
	o.postV.has(o.postV.ok("status"), "no second face encoder")

	restartStating(t, o.post, 0, "sign_in.domain=localhost")
	o.until("the second factor", func() bool { return !strings.Contains(o.homeV.ok("cluster", "post", "list"), "a password alone") })

	places := []*signInWorld{{T: t, c: o.home}, {T: t, c: o.post}}
	byHandle := map[string]*authtest.Authenticator{} // A device overwrites the passkey that has the same handle.
	for _, w := range places {
		w.enrol(w.session(0, "/v1/sessions", client.SessionCreate{Login: "awa", Password: password}), password)
		byHandle[string(w.d.User)] = w.d
	}
	for _, w := range places {
		w.d = byHandle[string(w.d.User)]
		w.session(0, "/v1/sessions", client.SessionCreate{Login: "awa", Password: password, Passkey: w.prove(0, 0)})
	}
}
