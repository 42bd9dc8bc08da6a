//go:build e2e

package e2e

import (
	"encoding/json"
	"path/filepath"
	"strings"
	"testing"

	"go.yaml.in/yaml/v3"

	"vigie/api/client"
	"vigie/cluster/clustertest"
)

// restartStating restarts a node after writing KEY=VALUE pairs into its file.
func restartStating(t *testing.T, c *clustertest.Cluster, node int, pairs ...string) {
	t.Helper()
	path := filepath.Join(c.Dir(node), "vigie.yaml")
	var file map[string]any
	must(t, yaml.Unmarshal(readFile(t, path), &file))
	for _, pair := range pairs {
		key, text, _ := strings.Cut(pair, "=")
		section, names := file, strings.Split(key, ".")
		for _, name := range names[:len(names)-1] {
			if section[name] == nil {
				section[name] = map[string]any{}
			}
			section = section[name].(map[string]any)
		}
		var value any
		must(t, yaml.Unmarshal([]byte(text), &value))
		section[names[len(names)-1]] = value
	}
	content, err := yaml.Marshal(file)
	must(t, err)
	must(t, c.Stop(node))
	writeFile(t, path, content)
	must(t, c.Restart(t.Context(), node))
}

// set changes the cluster's settings.
func (c *cli) set(pairs ...string) {
	c.t.Helper()
	c.ok(append([]string{"settings", "set"}, pairs...)...)
}

// awaitSetting waits until a node has a value in force. flags choose the node.
func (c *cli) awaitSetting(key, want string, flags ...string) {
	c.t.Helper()
	until(c.t, patience, key+" is not "+want, func() bool {
		var list client.SettingList
		code, out, _ := c.run(c.t.Context(), "", append([]string{"settings", "show", key, "--json"}, flags...)...)
		return code == exitOK && json.Unmarshal([]byte(out), &list) == nil && list.Items[0].Value == want
	})
}

// TestE2ESettingsAreTheCountrys follows settings from init to a joiner, a post, a file that disagrees, and a restore.
func TestE2ESettingsAreTheCountrys(t *testing.T) {
	t.Parallel()
	const secret = "open sesame"
	o := newOutpost(t)
	o.join()
	v := o.homeV
	v.set("retention.ended=0", "retention.audit=10y", "--reason", "order 14/2027")
	joiner, err := o.home.Admit(t.Context(), "nonvoter")
	must(t, err)
	must(t, o.home.Restart(t.Context(), joiner))
	atJoiner := []string{"--server", o.home.URL(joiner)}
	v.awaitSetting("retention.ended", "0s", atJoiner...)

	v.has(v.ok("settings", "set", "retention.audit=1y", "--dry-run"), "retention.audit is less safe", "cannot be undone")
	v.fails(exitFailure, "use 183d or more", "settings", "set", "sign_in.idle=5m", "retention.audit=6m")
	v.fails(exitUsage, "is a secret", "settings", "set", "sign_in.provider.client_secret="+secret)
	v.awaitSetting("sign_in.idle", "30m")
	file := writeFile(t, filepath.Join(t.TempDir(), "secret"), []byte(secret+"\n"))
	v.set(append(atJoiner, "sign_in.idle=5m", "--file", "sign_in.provider.client_secret="+file)...)
	o.postV.awaitSetting("sign_in.idle", "5m")
	o.postV.awaitSetting("retention.audit", "10y")
	o.postV.awaitSetting("sign_in.provider.client_secret", "")
	o.postV.fails(exitFailure, "follows its home", "settings", "set", "sign_in.idle=1h")
	log := v.until([]string{"retention.audit=10y", "order 14/2027"}, "audit", "list", "--json")
	log += v.until([]string{"client_secret=(secret)"}, append(atJoiner, "audit", "list", "--json")...)
	v.lacks(log+v.ok("settings", "show", "--json")+string(readFile(t, o.home.LogFile(joiner))), secret)

	restartStating(t, o.home, joiner, "retention.ended=2h")
	v.awaitSetting("retention.ended", "0s", atJoiner...)
	v.until([]string{"node2", "vigie.yaml sets retention.ended to 2h, but 0s is in force"}, "status")
	_, report, _ := v.run(t.Context(), "", "doctor", "--config", filepath.Join(o.home.Dir(joiner), "vigie.yaml"))
	v.has(report, "retention.ended is 2h in the file")
	v.has(string(readFile(t, o.home.LogFile(joiner))), "setting_overruled")

	restored := o.backUpHome()(o)
	restored.awaitSetting("retention.ended", "0s")
	restored.awaitSetting("sign_in.provider.client_secret", "(secret)")
}

// TestE2ESettingsAtTheUpgrade upgrades voters and a post whose files differ, and restores a backup from before.
func TestE2ESettingsAtTheUpgrade(t *testing.T) {
	t.Parallel()
	old := findLastRelease(t)
	o := &outpost{t: t, link: clustertest.NewLink(t), opt: clustertest.Options{Binary: old}}
	o.home = startNodes(t, clustertest.Options{Nodes: 3, Binary: old, Partners: true})
	o.homeV = newCLI(t, o.home)
	v := o.homeV
	o.link.LeadTo(o.home.PartnerAddr(0))
	o.opt.Nodes, o.opt.Feed = 1, v.invitePostAt("kidira", o.link.Addr())
	o.post = startNodes(t, o.opt)
	o.postV = newCLI(t, o.post)
	restartStating(t, o.post, 0, "retention.audit=10y")
	restartStating(t, o.home, 1, "retention.ended=0s", "sign_in.domain=localhost", "sign_in.both=[auditor]")
	restartStating(t, o.home, 2, "retention.ended=2h", "match.target_fpir=0.0001", "sign_in.idle=5m")
	upgrade := func(c *clustertest.Cluster, node int) {
		must(t, c.Stop(node))
		c.Install(node, vigieBinary(t))
		must(t, c.Restart(t.Context(), node))
	}

	upgrade(o.home, 0)
	file, key := backUpNode(v, o.home) // It holds no settings yet.
	v.awaitSetting("retention.ended", "30d")
	v.fails(exitFailure, "upgrade_unfinished", "settings", "set", "sign_in.idle=1h")
	upgrade(o.home, 1)
	upgrade(o.home, 2)
	for node := range 3 {
		for key, want := range map[string]string{
			"retention.ended": "0s", "match.target_fpir": "0.01", "sign_in.idle": "5m", "sign_in.both": "auditor",
		} {
			v.awaitSetting(key, want, "--server", o.home.URL(node))
		}
	}
	v.until([]string{"sets retention.ended to 30d", "sets retention.ended to 2h", "sets match.target_fpir to 0.0001"}, "status")
	v.until([]string{"taken from this node's file", "sign_in.idle=5m"}, "audit", "list", "--json", "--server", o.home.URL(2))
	v.set("sign_in.both=")
	o.entries = map[string]string{}
	o.enrols("Zerbinetta Wxohalt", "arrest")
	o.until("the old post follows the list", func() bool { return o.finds("Zerbinetta Wxohalt") })

	upgrade(o.post, 0)
	o.postV.awaitSetting("sign_in.idle", "5m")
	o.postV.awaitSetting("retention.audit", "10y")
	v.set("retention.audit=5y")
	o.postV.awaitSetting("retention.audit", "5y")

	restored := serveRestored(t, v, file, key, freeAddr(t))
	restored.awaitSetting("retention.ended", "0s")
	restored.awaitSetting("retention.audit", "200y")
}
