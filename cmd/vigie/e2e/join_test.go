//go:build e2e

package e2e

import (
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"vigie/cluster/clustertest"
	"vigie/cluster/member/pki"
	"vigie/node/config"
)

func createToken(t *testing.T, v *cli) string {
	t.Helper()
	var out struct{ Token string }
	must(t, json.Unmarshal([]byte(v.ok("token", "create", "--role", "nonvoter", "--json")), &out))
	return out.Token
}

// TestE2EJoinTakesTheOrigin: a node gets country and authority from its cluster, and a mistyped one never stops it.
func TestE2EJoinTakesTheOrigin(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 1})
	v := newCLI(t, c)
	join := func(dir, token, api string) []string {
		args := []string{"join", "--token", token, "--config", filepath.Join(dir, "vigie.yaml"), "--data-dir", filepath.Join(dir, "data")}
		return append(args, strings.Fields(nodeFlags(t, api))...)
	}
	r, token, api := terminal{v, t.TempDir()}, createToken(t, v), freeAddr(t)
	config := filepath.Join(r.dir, "vigie.yaml")
	for _, wrong := range [][]string{{"--authority", "Clustertset"}, {"--country", "MLI"}} {
		v.fails(exitUsage, `belongs to SEN, "Clustertest"`, append(join(r.dir, token, api), wrong...)...)
		if left, _ := os.ReadDir(r.dir); len(left) > 0 {
			t.Errorf("%v left %v", wrong, left)
		}
	}
	v.has(v.ok(join(r.dir, token, api)...), "SEN, Clustertest")

	// The released program wrote a mistyped authority down, and compared it once the node had the list.
	r.serve("vigie serve", api)()
	writeFile(t, config, []byte(strings.Replace(string(readFile(t, config)), "Clustertest", "Clustertset", 1)))
	r.serve("vigie serve", api)
	_, out, _ := v.run(t.Context(), "", "doctor", "--config", config)
	v.has(out, `the configuration says SEN, "Clustertset"`)

	// A token of the first release does not name the owner.
	parsed, err := pki.ParseToken(createToken(t, v))
	must(t, err)
	parsed.Origin = nil
	token, err = parsed.Text()
	must(t, err)
	v.fails(exitUsage, "before 1.5.0", join(t.TempDir(), token, freeAddr(t))...)
}

// TestE2EJoinByCode: a mistyped code, another cluster or a wrong flag uses nothing up, and the machine inherits the link profile.
func TestE2EJoinByCode(t *testing.T) {
	t.Parallel()
	options := clustertest.Options{Nodes: 1, Partners: true, Set: map[string]string{"link.profile": "regional"}}
	v, stranger := newCLI(t, startNodes(t, options)), newCLI(t, startNodes(t, options))
	findWord := regexp.MustCompile(`vigie-run --start join --\w+ (\S+)\n`)
	commands := map[string][]string{"--token": {"token", "create", "--role", "nonvoter"}, "--feed": {"cluster", "post", "add", "kidira"}}
	words, addresses, otherFlag := map[string]string{}, map[string]string{}, map[string]string{"--token": "--feed", "--feed": "--token"}
	for flag, create := range commands {
		words[flag] = findWord.FindStringSubmatch(v.ok(create...))[1]
		_, addresses[flag], _ = strings.Cut(words[flag], "@")
	}
	for flag, create := range commands {
		word := words[flag]
		code, address, _ := strings.Cut(word, "@")
		_, elsewhere, _ := strings.Cut(findWord.FindStringSubmatch(stranger.ok(create...))[1], "@")
		join := func(dir, word string) []string {
			args := []string{"join", flag, word, "--config", filepath.Join(dir, "vigie.yaml"), "--data-dir", filepath.Join(dir, "data")}
			return append(args, strings.Fields(nodeFlags(t, freeAddr(t)))...)
		}
		dir := t.TempDir()
		v.fails(exitUsage, "seven groups of four", join(dir, word[1:])...)
		v.fails(exitUsage, "followed by @", join(dir, code)...)
		v.fails(exitFailure, "does not know the code", join(dir, code[5:]+"-"+code[:4]+"@"+address)...)
		v.fails(exitFailure, "does not know the code", join(dir, code+"@"+elsewhere)...)
		v.fails(exitFailure, "The code still works", join(dir, code+"@"+freeAddr(t))...)
		swapped := join(dir, code+"@"+addresses[otherFlag[flag]])
		swapped[1] = otherFlag[flag]
		if status, _, errs := v.run(t.Context(), "", swapped...); status == 0 || !strings.Contains(errs, "with --feed") {
			t.Errorf("the code of %s with the other flag: %s", flag, errs)
		}
		if left, _ := os.ReadDir(dir); len(left) > 0 {
			t.Errorf("%s left %v", flag, left)
		}
		v.has(v.ok(join(dir, strings.ToLower(word))...), "SEN, Clustertest")
		v.fails(exitFailure, "works once", join(t.TempDir(), word)...)
		if c, err := config.Load(filepath.Join(dir, "vigie.yaml")); err != nil || (flag == "--token" && c.Link.Profile != "regional") {
			t.Errorf("the node has not inherited the link profile: %v", err)
		}
	}
}

// TestE2EFirstSignInByFingerprint: no password goes to a node whose authority has another fingerprint.
func TestE2EFirstSignInByFingerprint(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 1})
	office, admin := &cli{t: t, env: map[string]string{"HOME": t.TempDir()}}, c.Admin
	login := []string{"login", admin.Login, "--server", c.URL(0), "--fingerprint"}
	office.fails(exitUsage, "first 32 digits", append(login, admin.CAFingerprint[:31])...)
	office.fails(exitFailure, "no password was sent", append(login, admin.CAFingerprint[1:])...)
	typed := admin.Password + "\n" + chosenPassword + "\n"
	if code, _, errs := office.run(t.Context(), typed, append(login, strings.ToUpper(admin.CAFingerprint[:32]))...); code != 0 {
		t.Fatal(errs)
	}
	office.has(office.ok("status"), admin.Login)
}
