package list

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
)

func TestJournalResumes(t *testing.T) {
	path := filepath.Join(t.TempDir(), "j")
	h := JournalHeader{Batch: "b1", Input: DigestInput([]byte("in"))}
	j, err := OpenJournal(path, h)
	if err != nil {
		t.Fatal(err)
	}
	for _, s := range []JournalStep{{Line: 2, Entry: "SEN-x", Revision: 1}, {Line: 2, Photo: 1}, {Line: 3, Refused: "no_face"}} {
		if err := j.Record(s); err != nil {
			t.Fatal(err)
		}
	}
	key := j.Key(2, 1)
	if err := j.Close(); err != nil {
		t.Fatal(err)
	}
	f, err := os.OpenFile(path, os.O_APPEND|os.O_WRONLY, 0)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := f.WriteString(`{"line":4,"ent`); err != nil { // a crash in the middle of a line
		t.Fatal(err)
	}
	f.Close()

	again, err := OpenJournal(path, JournalHeader{Batch: "another", Input: h.Input})
	if err != nil {
		t.Fatal(err)
	}
	if again.Batch() != "b1" || again.Key(2, 1) != key || key == again.Key(2, 0) || key == again.Key(3, 1) {
		t.Error("the batch or its keys changed")
	}
	if s, ok := again.Done(2, 0); !ok || s.Entry != "SEN-x" {
		t.Errorf("line 2: %+v %v", s, ok)
	}
	for _, k := range [][2]int{{3, 0}, {4, 0}, {2, 2}} {
		if _, ok := again.Done(k[0], k[1]); ok {
			t.Errorf("line %d photo %d counts as done", k[0], k[1])
		}
	}
	if err := again.Record(JournalStep{Line: 4}); err != nil {
		t.Fatal(err)
	}
	again.Close()
	third, err := OpenJournal(path, h)
	if err != nil {
		t.Fatal(err)
	}
	defer third.Close()
	if _, ok := third.Done(4, 0); !ok {
		t.Error("the line written after the cut-off one is lost")
	}
	if _, err := OpenJournal(path, JournalHeader{Batch: "b", Input: "other"}); !errors.Is(err, ErrOtherInput) {
		t.Errorf("another input: %v", err)
	}
	if st, _ := os.Stat(path); st.Mode().Perm() != 0o600 {
		t.Errorf("mode %v", st.Mode())
	}
}
