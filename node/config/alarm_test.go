package config

import (
	"slices"
	"strings"
	"testing"
)

func TestBadAlarmSettingsNameTheirKey(t *testing.T) {
	to, server := []string{"chef@police.example"}, "smtp.police.example"
	for want, alarm := range map[string]Alarm{
		"":                         {To: to, Server: "[2001:db8::1]:25", User: "vigie", Password: "secret"},
		"alarm.to: no address":     {To: []string{"chef"}, Server: server},
		"alarm.to: a header":       {To: []string{"a@b.example\r\nBcc: c@d.example"}, Server: server},
		"alarm.server: none":       {To: to},
		"alarm.server: a URL":      {Server: "smtp://user:secret@" + server},
		"alarm.server: a port":     {Server: server + ":70000"},
		"alarm.user: no password":  {Server: server, User: "vigie"},
		"alarm.plain: a password":  {Server: server, User: "vigie", Password: "secret", Plain: true},
		"alarm.certificates: text": {Server: server, Certificates: "none"},
	} {
		alarm.Language = "fr"
		s, got := &Settings{Alarm: alarm}, ""
		if i := slices.IndexFunc(Rows, func(r *Row) bool { return strings.HasPrefix(r.Key, "alarm.") && r.findRemedy(s) != "" }); i >= 0 {
			got = Rows[i].Key
		}
		if key, _, _ := strings.Cut(want, ":"); got != key {
			t.Errorf("%q: %q is refused", want, got)
		}
	}
}

func TestMailIsEncryptedUnlessItStaysOnTheMachine(t *testing.T) {
	for _, x := range []struct {
		alarm Alarm
		want  bool
	}{
		{Alarm{Server: "smtp.police.example:25"}, true},
		{Alarm{Server: "smtp.police.example:25", Plain: true}, false},
		{Alarm{Server: "127.0.0.1:25"}, false},
		{Alarm{Server: "127.0.0.1:25", User: "vigie"}, true},
	} {
		if got := x.alarm.NeedsTLS(); got != x.want {
			t.Errorf("%+v: %v", x.alarm, got)
		}
	}
}
