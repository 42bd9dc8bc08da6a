package config

import (
	"fmt"
	"strings"
	"testing"
)

func TestExampleTakesListsAndMaps(t *testing.T) {
	for _, hosts := range []string{"[a.example, b.example]", "a.example,b.example"} {
		b, err := Example(map[string]string{
			"origin.country": "SEN", "origin.authority": "[Police]", "advertise.hosts": hosts, "link.moved": "{rosso: '10.1.0.2:8444'}",
		})
		if err != nil {
			t.Fatal(err)
		}
		c, err := Parse("vigie.yaml", b)
		if err != nil {
			t.Fatal(err)
		}
		if got := fmt.Sprint(c.Advertise.Hosts, c.Link.Moved, c.Origin); got != "[a.example b.example] map[rosso:10.1.0.2:8444] {SEN [Police]}" {
			t.Error(got)
		}
	}
	for key, value := range map[string]string{"sign_in.both": "[a", "link.moved": "rosso", "sign_in": "{}", "sign_in.bth": "[]"} {
		if _, err := Example(map[string]string{key: value}); err == nil || !strings.Contains(err.Error(), key) {
			t.Errorf("%s=%s: %v", key, value, err)
		}
	}
}
