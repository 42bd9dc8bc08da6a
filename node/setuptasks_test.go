package node

import (
	"slices"
	"testing"

	"vigie/cluster/store/seal"
	"vigie/internal/texts"
	"vigie/node/config"
	"vigie/watchlist"
)

func TestSetupTasksAreForNodesThatOthersReach(t *testing.T) {
	bareKeys, weakEncoder := texts.Get("setup.bare_keys_task"), texts.Get("setup.weak_encoder_task")
	for _, x := range []struct {
		api, masterKey, engine, recipe string
		keys                           seal.Protection
		want                           []watchlist.Advice
	}{
		{"127.0.0.1:8443", "", "on", "", seal.ProtectionBare, nil},
		{"[::1]:8443", "", "on", "", seal.ProtectionBare, nil},
		{"localhost:8443", "", "on", "", seal.ProtectionBare, nil},
		{":8443", "", "on", "", seal.ProtectionBare, []watchlist.Advice{bareKeys, weakEncoder}},
		{"dakar.example:8443", "", "off", "", seal.ProtectionBare, []watchlist.Advice{bareKeys}},
		{"10.0.0.1:8443", "none", "on", "", seal.ProtectionBare, []watchlist.Advice{weakEncoder}},
		{"10.0.0.1:8443", "", "on", "reid-0095", seal.ProtectionUnknown, nil},
	} {
		var c config.Config
		c.Listen.API, c.Node.MasterKey, c.Faces.Engine, c.Faces.Second.Recipe = x.api, x.masterKey, x.engine, x.recipe
		if got := listSetupTasks(&c, x.keys); !slices.Equal(got, x.want) {
			t.Errorf("%+v has the tasks %v", x, got)
		}
	}
}
