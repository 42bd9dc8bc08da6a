package mrz

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"vigie/internal/testkit"
)

const passport = "P<UTOERIKSSON<<ANNA<MARIA<<<<<<<<<<<<<<<<<<<L898902C36UTO7408122F1204159ZE184226B<<<<<10"

// wrap nests a value in data objects, the first tag outermost. Lengths are in the long form.
func wrap(value []byte, tags ...uint16) []byte {
	for _, tag := range slices.Backward(tags) {
		head := bytes.TrimLeft(binary.BigEndian.AppendUint16(nil, tag), "\x00")
		value = slices.Concat(head, []byte{0x83, byte(len(value) >> 16), byte(len(value) >> 8), byte(len(value))}, value)
	}
	return value
}

func facialRecord(image string, points int) []byte {
	face := make([]byte, 20+8*points+12)
	binary.BigEndian.PutUint32(face, uint32(len(face)+len(image)))
	binary.BigEndian.PutUint16(face[4:], uint16(points))
	return slices.Concat([]byte("FAC\x00010\x00\x00\x00\x00\x00\x00\x01"), face, []byte(image))
}

var (
	dg1      = wrap([]byte(passport), tagDG1, tagMRZ)
	dg2Old   = wrap(facialRecord("picture", 2), tagDG2, tagTemplateGroup, tagTemplate, tagRecord19794)
	dg2Newer = wrap([]byte("picture"), tagDG2, tagTemplateGroup, tagTemplate, tagBlock39794, 0xa1, 0x65, 0xa1, 0x30, 0xa1, 0xa0, 0xa0, 0x80)
)

func TestDataGroupsAreRead(t *testing.T) {
	lines, err := ReadDG1(append(slices.Clone(dg1), 0, 0, 0xff))
	if err != nil || !slices.Equal(lines, []string{passport[:44], passport[44:]}) {
		t.Errorf("DG1: %q, %v", lines, err)
	}
	for name, file := range map[string][]byte{"19794-5": dg2Old, "39794-5": dg2Newer, "bare record": facialRecord("picture", 0)} {
		if image, err := ReadDG2(file); err != nil || string(image) != "picture" {
			t.Errorf("%s: %q, %v", name, image, err)
		}
	}
}

func TestBadFilesAreNamed(t *testing.T) {
	readZone := func(b []byte) error { _, err := ReadDG1(b); return err }
	readPortrait := func(b []byte) error { _, err := ReadDG2(b); return err }
	for _, c := range []struct {
		err  error
		want string
	}{
		{readZone(nil), "no data group"},
		{readZone([]byte(passport)), "no data group"},
		{readZone(dg2Old), "is the chip's DG2"},
		{readZone(dg1[:50]), "cut off"},
		{readZone(wrap([]byte(passport[1:]), tagDG1, tagMRZ)), "72, 88 or 90"},
		{readZone(wrap([]byte(strings.ToLower(passport)), tagDG1, tagMRZ)), "A to Z"},
		{readPortrait(wrap(nil, 0x77)), "is the chip's EF.SOD"},
		{readPortrait(dg2Newer[:len(dg2Newer)-1]), "cut off"},
		{readPortrait(facialRecord("", 0)), "no portrait"},
		{readPortrait(wrap(make([]byte, MaxChipBytes), tagDG2)), "more than"},
	} {
		if c.err == nil || !strings.Contains(c.err.Error(), c.want) || strings.Contains(c.err.Error(), "ERIKSSON") {
			t.Errorf("want %q, got %v", c.want, c.err)
		}
	}
}

func TestSpecimenChips(t *testing.T) {
	dir := testkit.FindData("formats", "emrtd")
	listing, err := os.ReadFile(filepath.Join(dir, "EXPECTED.json"))
	if err != nil {
		t.Skipf("SKIPPED: no chip files in %s; set VIGIE_TESTDATA", dir)
	}
	var expected struct {
		Files map[string]struct {
			MRZ    []string
			SHA256 string
		}
	}
	if err := json.Unmarshal(listing, &expected); err != nil || len(expected.Files) == 0 {
		t.Fatalf("%d files, %v", len(expected.Files), err)
	}
	for name, want := range expected.Files {
		file, err := os.ReadFile(filepath.Join(dir, name))
		if err != nil {
			t.Fatal(err)
		}
		if lines, err := ReadDG1(file); !slices.Equal(lines, want.MRZ) {
			t.Errorf("%s: %q, %v", name, lines, err)
		}
		image, err := ReadDG2(file)
		if (err == nil) != (want.SHA256 != "") || err == nil && fmt.Sprintf("%x", sha256.Sum256(image)) != want.SHA256 {
			t.Errorf("%s: an image of %d bytes, %v", name, len(image), err)
		}
	}
}

func FuzzDataGroups(f *testing.F) {
	for _, seed := range [][]byte{dg1, dg2Old, dg2Newer, facialRecord("picture", 1)} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, file []byte) {
		if lines, err := ReadDG1(file); err == nil && (len(lines) < 2 || !bytes.Contains(file, []byte(strings.Join(lines, "")))) {
			t.Errorf("lines that are not in the file: %q", lines)
		}
		if image, err := ReadDG2(file); err == nil && (len(image) == 0 || !bytes.Contains(file, image)) {
			t.Error("an image that is not in the file")
		}
	})
}
