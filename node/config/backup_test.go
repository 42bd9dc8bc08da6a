package config

import (
	"strings"
	"testing"
	"time"
)

func TestParseDestination(t *testing.T) {
	const key = "SHA256:a+b/cdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNO"
	for text, want := range map[string]Destination{
		"/mnt/nas/":                       {Path: "/mnt/nas"},
		"sftp://u@nas:2222/srv/v/#" + key: {Scheme: SchemeSFTP, Host: "nas:2222", User: "u", Path: "/srv/v", HostKey: key},
		"s3://AK@s3.example/b?region=af":  {Scheme: SchemeS3, Host: "s3.example", User: "AK", Path: "/b", Region: "af"},
	} {
		want.Timeout = 5 * time.Minute
		if got, err := ParseDestination(text); err != nil || got != want {
			t.Errorf("%s: %+v, %v", text, got, err)
		}
	}
	for text, remedy := range map[string]string{
		"backups":                         "absolute path",
		"ftp://u@nas/srv":                 "absolute path",
		"s3://s3.example/bucket":          "ACCESS_KEY@",
		"s3://AK@s3.example":              "BUCKET",
		"s3://AK@s3.example/b/..":         "BUCKET",
		"sftp://u@nas/srv":                "ssh-keygen",
		"sftp://u@nas/srv#SHA256:short":   "ssh-keygen",
		"sftp://u:hunter2@nas/srv#" + key: "backup.secret",
		"s3://AK:hunter2/@s3.example/b":   "absolute path",
		"s3://AK@s3.example/b?timeout=0":  "a second or more",
		"s3://AK@s3.example/b?hunter2=1":  "region=NAME",
	} {
		if _, err := ParseDestination(text); err == nil || !strings.Contains(err.Error(), remedy) ||
			strings.Contains(err.Error(), "hunter2") {
			t.Errorf("%s: %v", text, err)
		}
	}
}
