package benchmarks

import (
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"

	"vigie/matcher/eval"
)

// person is a made-up person, in the words of an office's list.
type person struct{ reference, name, birth, sex, nationality, passport, facts string }

var (
	nationalities = strings.Fields("SEN SEN SEN SEN GMB MLI GIN MRT GNB")
	vehicles      = strings.Fields("pirogue camion taxi moto autocar charrette")
	towns         = strings.Fields("Rosso Diama Kidira Karang Mbour Kayar Joal Kafountine Nouadhibou Banjul Kayes")
)

// drawPersons returns the same persons for the same seed. Ten in a row share their case reference but for its last digit.
func drawPersons(seed uint64, count int) []person {
	random := rand.New(rand.NewPCG(seed, 0))
	pick := func(words ...string) string { return words[random.IntN(len(words))] }
	persons := make([]person, count)
	for i, name := range eval.Names(seed, count) {
		persons[i] = person{
			reference: fmt.Sprintf("DKR%d-%06d", seed, i), name: name, sex: pick("M", "M", "M", "F"), nationality: pick(nationalities...),
			birth:    fmt.Sprintf("%d-%02d-%02d", 1960+random.IntN(40), 1+random.IntN(12), 1+random.IntN(28)),
			passport: fmt.Sprintf("A%d%07d", seed, 1_000_003+7*i),
			facts:    fmt.Sprintf("passages en %s entre %s et %s", pick(vehicles...), pick(towns...), pick(towns...)),
		}
	}
	return persons
}

// writeList writes persons as an office's CSV file.
func writeList(path string, persons []person) error {
	lines := []string{"Dossier;Nom complet;Date de naissance;Sexe;Nationalité;N° Passeport;Faits"}
	for _, p := range persons {
		lines = append(lines, strings.Join([]string{p.reference, p.name, p.birth, p.sex, p.nationality, p.passport, p.facts}, ";"))
	}
	return os.WriteFile(path, []byte(strings.Join(lines, "\n")), 0o600)
}

// writeManifest writes a carrier's table of 5,000 travellers, of whom the first 50 are listed.
func writeManifest(path string, listed []person) error {
	lines := []string{"name,birth,sex,nationality,passport"}
	for _, p := range slices.Concat(listed[:50], drawPersons(travellerSeed, 4950)) {
		lines = append(lines, strings.Join([]string{p.name, p.birth, p.sex, p.nationality, p.passport}, ","))
	}
	return os.WriteFile(path, []byte(strings.Join(lines, "\n")), 0o600)
}

const (
	listSeed = iota + 1
	newcomerSeed
	travellerSeed
)
