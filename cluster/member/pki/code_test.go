package pki

import (
	"bytes"
	"errors"
	"strings"
	"testing"
)

func TestCodeSurvivesTheTelephone(t *testing.T) {
	const code = Code("ABCDOOIIBB234567WXYZABCDEFGH")
	if word := code.Format("10.0.0.1:8444", ClusterPort); word != "ABCD-OOII-BB23-4567-WXYZ-ABCD-EFGH@10.0.0.1" {
		t.Errorf("the word is %s", word)
	}
	for word, want := range map[string]string{
		code.Format("10.0.0.1:8444", ClusterPort):            "10.0.0.1:8444",
		code.Format("[fd00::1]:8444", ClusterPort):           "[fd00::1]:8444",
		code.Format("[fd00::1]:9000", ClusterPort):           "[fd00::1]:9000",
		" abcd 0011 8823 4567 wxyz abcd efgh@sn.example:9\n": "sn.example:9",
	} {
		got, address, err := ParseCode(word, ClusterPort)
		if err != nil || got != code || address != want || !IsCode(word) {
			t.Errorf("%q gives %s, %s, %v", word, got, address, err)
		}
	}
	for _, word := range []string{"", string(code), string(code[1:]) + "@h", string(code) + "A@h", "ABCD9" + string(code[5:]) + "@h"} {
		if _, _, err := ParseCode(word, ClusterPort); err == nil || strings.Contains(err.Error(), "WXYZ") {
			t.Errorf("%q gives %v", word, err)
		}
	}
	drawn := NewCode()
	if typed, _, _ := strings.Cut(drawn.Format("h:1", ClusterPort), "@"); len(typed) > 40 || drawn == NewCode() {
		t.Errorf("a new code is %s", typed)
	}
}

func TestOnlyItsCodeOpensAndMakesAFile(t *testing.T) {
	code, impostor := NewCode(), NewCode()
	file, errOwn := code.Seal("vigie1.token")
	forged, errForged := impostor.Seal("vigie1.other")
	if err := errors.Join(errOwn, errForged); err != nil {
		t.Fatal(err)
	}
	if got, err := code.Open(file); got != "vigie1.token" || err != nil {
		t.Errorf("the file opens as %q, %v", got, err)
	}
	changed := bytes.Clone(file)
	changed[len(changed)-1] ^= 1
	for name, bad := range map[string][]byte{"forged": forged, "changed": changed, "cut": file[:len(file)-1], "empty": nil} {
		if got, err := code.Open(bad); got != "" || !errors.Is(err, ErrUnknownCode) {
			t.Errorf("a %s file opens as %q, %v", name, got, err)
		}
	}
	if bytes.Equal(code.Name(), code.Seed()) || bytes.Contains(file, []byte("vigie1.token")) {
		t.Error("what a stranger may see holds a secret")
	}
}
