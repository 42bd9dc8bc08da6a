package evalnames

import (
	"fmt"
	"strings"
	"testing"
)

func TestCorpusIsSplitByPerson(t *testing.T) {
	files := map[string][][]string{}
	add := func(file, format string, id int) {
		files[file] = append(files[file], strings.Split(fmt.Sprintf(format, id), ","))
	}
	for id := range 300 {
		add("real/people.csv", "%d,Specimen Un,1990-02-03,M,SEN", id)
		add("real/people.csv", "undated%d,Specimen Deux,1990,M,SEN", id)
		for _, name := range []string{"Specimen Un", "Spesimen Un", "Spesimen Un"} {
			add("real/mated.csv", "%d,,,,,"+name+",1990-02-03,SEN", id)
		}
	}
	read := func(file string, _ bool) ([][]string, error) { return files[file], nil }
	c, err := ReadCorpus(read)
	if err != nil || len(c.Fitted)+len(c.Measured) != 300 || len(c.Fitted) < 80 || len(c.Fitted) > 120 {
		t.Fatalf("%d fitted, %d measured: %v", len(c.Fitted), len(c.Measured), err)
	}
	if got := c.Measured[0].ListVariants(); len(got) != 1 || got[0].Name != "Spesimen Un" {
		t.Errorf("variants: %v", got)
	}
	add("real/people.csv", "%d,Specimen", 0)
	if _, err := ReadCorpus(read); err == nil || !strings.Contains(err.Error(), "people.csv, line 602") {
		t.Errorf("a short row: %v", err)
	}
}
