package mrz

import (
	"slices"
	"strings"
	"testing"

	"vigie/watchlist"
)

func composeDiallo(t *testing.T, format Format) []string {
	t.Helper()
	code := map[Format]string{TD1: "ID", TD2: "I", TD3: "P", MRVA: "V", MRVB: "VC"}[format]
	lines, err := Compose(format, Fields{
		Code: code, Issuer: "SEN", Nationality: "SEN", Surname: "DIALLO", Given: "MAMADOU ALIOU", Number: "A01234987",
		Birth: "840517", Expiry: "310101", Sex: "M",
	})
	if err != nil {
		t.Fatal(err)
	}
	return lines
}

// probeOfName returns what the fields of a name add to a probe.
func probeOfName(t *testing.T, fields ...string) (p watchlist.Probe) {
	t.Helper()
	d, ok := ParseName(fields, 2026)
	if !slices.ContainsFunc(fields, InName) || !ok || len(d.Wrong()) > 0 {
		t.Errorf("%q is not read: %v, %v", fields, ok, d.Wrong())
	}
	d.Probe(&p)
	return p
}

func hasName(p watchlist.Probe, full string) bool {
	return slices.ContainsFunc(p.Names, func(n watchlist.Name) bool { return n.Full == full })
}

func TestZoneInNameIsReadInEveryForm(t *testing.T) {
	forms := []func(string) string{
		strings.TrimSpace, strings.ToLower, strings.NewReplacer("<", "«").Replace, func(s string) string { return " " + s + "\r\n" },
	}
	for _, format := range []Format{TD1, TD2, TD3, MRVA, MRVB} {
		lines := composeDiallo(t, format)
		nameLine, numberLine, birthLine := 0, 1, 1
		if format == TD1 {
			nameLine, numberLine = 2, 0
		}
		for subset := 1; subset < 1<<len(lines); subset++ {
			has := func(line int) bool { return subset>>line&1 == 1 }
			var some []string
			for i, line := range lines {
				if has(i) {
					some = append(some, line)
				}
			}
			for _, form := range forms {
				for _, fields := range [][]string{
					{form(strings.Join(some, "\n"))}, {form(strings.Join(some, " "))}, {form(strings.Join(some, ""))}, watchlist.Map(some, form),
				} {
					p := probeOfName(t, fields...)
					number := len(p.Documents) == 1 && p.Documents[0].Number == "A01234987"
					if hasName(p, "DIALLO MAMADOU ALIOU") != has(nameLine) || len(p.Names) > 0 != has(nameLine) ||
						number != has(numberLine) || (p.Birth.From.String() == "1984-05-17") != has(birthLine) {
						t.Errorf("%q: %+v", fields, p)
					}
				}
			}
		}
	}
}

func TestNameLineInName(t *testing.T) {
	for _, c := range []struct {
		want   string
		fields []string
	}{
		{"DIALLO MAMADOU", []string{"P<SENDIALLO<<MAMADOU<<<"}},
		{"DIALLO MAMADOU", []string{"PPSENDIALLO<<MAMADOU"}},
		{"DIALLO MAMADOU", []string{"P<SENDIALLO«MAMADOU««"}},
		{"DIALLO MAMADOU", []string{"P<SENDIALLO MAMADOU"}},
		{"DIALLO MAMADOU", []string{"P<5ENDIALL0<<MAMAD0UKKKKKKKK"}},
		{"DIALLO MAMADOU", []string{"P<SENDIALLO", "MAMADOU<<<"}},
		{"DIALLO MAMADOU ALIOU", []string{"DIALLO", "MAMADOU<<ALIOU"}},
		{"MUSTER ERIKA", []string{"P<D<<MUSTER<<ERIKA<<<"}},
		{"CAMARA AWA", []string{"CAMARA<<AWA<<<<<<<<<<<<<<<<<<<"}},
		{"PACAN AWA", []string{"PACAN<<AWA<<<"}},
		{"NDIAYE AISSATOU", []string{"N'Diaye<<Aïssatou"}},
		{"Awa Sow", []string{"Awa Sow", composeDiallo(t, TD3)[1]}},
		{"Awa Sow", []string{"Awa Sow", strings.Join(composeDiallo(t, TD3), "")}},
	} {
		if p := probeOfName(t, c.fields...); !hasName(p, c.want) {
			t.Errorf("%q: %+v", c.fields, p.Names)
		}
	}
}

func TestOrdinaryNamesAreNoZones(t *testing.T) {
	for _, name := range []string{
		"", "Mamadou DIALLO", "P MARTIN", "Ibrahima « Vieux » SANGARE", "Ibrahima <<Vieux>> SANGARE", "Camara «Vieux» Moussa",
		"MAMADOU<ALIOU<<<", "D1ALL0 Mamadou", "Mamadou Diallo 17/05/1984", "محمد ولد أحمد", "CAMARA<AWA",
	} {
		if InName(name) {
			t.Errorf("%q is taken for a zone", name)
		}
	}
}

func TestDamagedZoneInNameIsNotRead(t *testing.T) {
	lines := composeDiallo(t, TD3)
	for _, text := range []string{
		"P<SEN<<<<<<", "P>SENDIALLO>>MAMADOU>>>", "MRZ: " + lines[0], "Awa " + lines[0], "Awa" + lines[0], lines[0] + lines[0],
		lines[0] + "\n" + lines[1][:20], lines[0] + "A0", lines[1][:25], lines[1][3:], strings.Replace(lines[1], "840517", "840518", 1),
		strings.Replace(lines[0]+lines[1], "840517", "840518", 1), "ИВАНОВ<<IVAN",
	} {
		if d, ok := ParseName([]string{text}, 2026); !InName(text) || ok && len(d.Wrong()) == 0 {
			t.Errorf("%q: %+v", text, d.Names())
		}
	}
}

func TestZoneKeepsTheProbesPlaceOfBirth(t *testing.T) {
	d, err := ParseAt(composeDiallo(t, TD3), 2026)
	p := watchlist.Probe{Birth: watchlist.Birth{Place: "Kaolack"}}
	if d.Probe(&p); err != nil || p.Birth.Place != "Kaolack" || p.Birth.From.Year != 1984 {
		t.Errorf("%+v, %v", p.Birth, err)
	}
}

func FuzzParseName(f *testing.F) {
	f.Add("P<SENDIALLO<<MAMADOU<<<", "A012349870SEN8405170M3101010<<<<<<<<<<<<<<00")
	f.Add("IDSENA012349870<<<", "DIALLO«MAMADOU")
	f.Fuzz(func(t *testing.T, surname, given string) {
		if d, ok := ParseName([]string{surname, given}, 2026); ok && len(d.Names()) > MaxNames {
			t.Errorf("%d names", len(d.Names()))
		}
	})
}
