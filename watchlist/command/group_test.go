package command_test

import (
	"bytes"
	"errors"
	"testing"

	"vigie/watchlist/command"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
)

// TestGroup: a group's bytes are pinned, and give back its commands.
func TestGroup(t *testing.T) {
	all := samples()
	var commands [][]byte
	var want []command.Envelope
	for _, name := range []string{"entry_put", "session_put", "entry_put_measured"} {
		env := all[name]
		written, _ := command.Decode(readGolden(name))
		env.MinLevel = written.MinLevel
		if !env.Groupable() {
			t.Errorf("%s does not go into a group", name)
		}
		b, err := env.Encode()
		if err != nil {
			t.Fatal(err)
		}
		commands, want = append(commands, b), append(want, env)
	}
	if undo := all["batch_undo"]; undo.Groupable() {
		t.Error("undoing a batch goes into a group")
	}
	got, err := command.EncodeGroup(commands, 1_700_000_000_000)
	if err != nil {
		t.Fatal(err)
	}
	checkGolden(t, "group", got)
	back, err := command.Decode(got)
	if err != nil {
		t.Fatal(err)
	}
	if back.MinLevel != 2 || back.Time != 1_700_000_000_000 {
		t.Errorf("reader %d, time %d", back.MinLevel, back.Time)
	}
	if d := cmp.Diff(want, back.Each(), cmpopts.EquateEmpty()); d != "" {
		t.Error(d)
	}
	if one := want[0].Each(); len(one) != 1 || one[0].Kind != command.KindOf(command.EntryPut{}) {
		t.Errorf("%d commands in one that is no group", len(one))
	}
}

func TestGroupRefusals(t *testing.T) {
	env := samples()["member_drop"]
	b, err := env.Encode()
	if err != nil {
		t.Fatal(err)
	}
	inner, err := command.EncodeGroup([][]byte{b}, 1)
	if err != nil {
		t.Fatal(err)
	}
	unknown := bytes.Replace(b, []byte{3, byte(command.KindOf(command.MemberDrop{}))}, []byte{3, 0x18, 29}, 1) // a kind of no release
	for name, commands := range map[string][][]byte{
		"empty": {}, "a group in a group": {inner}, "no command": {b, {0xa0}}, "an unknown kind": {b, unknown}, "cut off": {b[:len(b)-1]},
	} {
		got, err := command.EncodeGroup(commands, 1)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := command.Decode(got); err == nil {
			t.Errorf("%s is read", name)
		} else if name == "an unknown kind" && !errors.Is(err, command.ErrUnknown) {
			t.Errorf("%s: %v", name, err)
		}
	}
}
