package mrz

import (
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestOtherNumbers(t *testing.T) {
	for _, c := range []struct {
		name             string
		format           Format
		number, optional string
		want             []string
	}{
		{"no optional data", TD3, "A04719025", "", nil},
		{"a national number", TD3, "A04719025", "1751199004418", []string{"1751199004418"}},
		{"a filler after it read as K", TD3, "A04719025", "1751199004418K", []string{"1751199004418", "1751199004418K"}},
		{"all fillers read as K", TD3, "B0471902K", "KKKKKKKKKKKKKK", []string{"B0471902"}},
		{"two fields", TD3, "A04719025", "731509285 4471", []string{"7315092854471", "731509285"}},
		{"zeros for nothing", TD3, "A04719025", "00000000000000", nil},
		{"the document's number again", TD3, "A04719025", "A04719025", nil},
		{"after a long number", TD1, "10119880714", "55820317", []string{"55820317"}},
		{"a number that runs over unannounced", TD1, "101198807", "140", []string{"101198807140"}},
		{"a visa", MRVA, "A04719025", "1751199004418", nil},
	} {
		lines, err := Compose(c.format, Fields{
			Code: map[Format]string{TD1: "I", TD3: "P", MRVA: "V"}[c.format], Issuer: "SEN", Nationality: "SEN", Surname: "SAGNA", Given: "AWA",
			Number: c.number, Optional: c.optional, Birth: "840517", Expiry: "310808", Sex: "F",
		})
		if err != nil {
			t.Fatal(err)
		}
		d, err := ParseAt(lines, 2026)
		if diff := cmp.Diff(c.want, d.OtherNumbers()); err != nil || diff != "" {
			t.Errorf("%s: %v (-want +got):\n%s", c.name, err, diff)
		}
	}
	d, err := Parse(with(td1, 1, 18, "85091712345"))
	if diff := cmp.Diff([]string{"85091712345"}, d.OtherNumbers()); err != nil || diff != "" {
		t.Errorf("a card's second optional field: %v (-want +got):\n%s", err, diff)
	}
}
