package names

import "slices"

// Sketch is as much of a word as is needed to see how like another it is at most, in
// one line of a processor's cache: whoever holds a query against many thousands of
// words keeps their sketches side by side and need not touch most words at all.
type Sketch struct {
	sum  letterSum
	sums [maxSounds]letterSum
	// Weight and Class are those of the Token.
	Weight float64
	// last are the last four letters, first the first three, 0 for a shorter word.
	last  uint32
	first uint16
	text  uint8 // letters; longer words count as 255
	// sounds are the lengths of the sounds at their places in sums, count how many: 0 for a
	// word that has what a sketch can't judge.
	sounds [maxSounds]uint8
	count  uint8
	Class  Class
	marks  uint8 // inFamily and givenOnly
	// families has a bit for each number of Token.Families and Token.Related, modulo 16: words
	// without a bit in common share none.
	families uint16
}

// The marks of a sketch.
const (
	inFamily = 1 << iota
	givenOnly
)

// IsGiven reports whether the table knows the word as a given name only. Beside its class and
// its weight, that is all that Score asks of a word without a pair.
func (s *Sketch) IsGiven() bool { return s.marks&givenOnly != 0 }

// Sketch sums up the word.
func (t *Token) Sketch() Sketch {
	s := Sketch{sum: t.sum, Weight: t.Weight, Class: t.Class, text: length(t.Text), count: uint8(len(t.Sounds))}
	if len(t.Families) > 0 {
		s.marks |= inFamily
	}
	if t.givenOnly {
		s.marks |= givenOnly
	}
	for _, f := range slices.Concat(t.Families, t.Related) {
		s.families |= 1 << (f % 16)
	}
	if t.Alt != "" || t.sum == 0 || t.Prefix && len(t.Text) < 3 || len(t.sums) != len(t.Sounds) || len(t.Sounds) > maxSounds ||
		s.text == 255 || t.contracted {
		s.count = 0
		return s
	}
	for i, sound := range t.Sounds {
		if s.sums[i], s.sounds[i] = t.sums[i], length(sound); s.sounds[i] == 255 {
			s.count = 0
		}
	}
	for i := range min(3, len(t.Text)) {
		s.first = s.first<<5 | uint16(t.Text[i]&31)
	}
	if n := len(t.Text); n >= 4 {
		for i := n - 4; i < n; i++ {
			s.last = s.last<<5 | uint32(t.Text[i]&31)
		}
	}
	return s
}

func length(s string) uint8 { return uint8(min(255, len(s))) }

// AtMost is never less than Similarity of the two words, by what the sketches show:
// 0 where it is surely 0, 1 where they can't tell. It follows Similarity rule by
// rule. It never tells of two words that may be equal in their first three or last
// four letters, as words cut off are, short forms, and parts of words written as one.
func (s *Sketch) AtMost(o *Sketch) float64 {
	if s.count == 0 || o.count == 0 || s.families&o.families != 0 || s.Class == Particle && o.Class == Particle ||
		s.sum == o.sum && s.text == o.text || s.first == o.first || s.last == o.last && s.last != 0 {
		return 1
	}
	most := 0.0
	if short, long := float64(min(s.text, o.text)), float64(max(s.text, o.text)); long-short <= mostTypo {
		if least := s.sum.least(o.sum); least <= mostTypo {
			most = max(most, 1-least/(short+long)*2*typoCost)
		}
	}
	for i := range s.count {
		for j := range o.count {
			if m := mostSound(s.sums[i], o.sums[j], int(s.sounds[i])+int(o.sounds[j])); m >= MinTokenScore {
				most = max(most, m+spread)
			}
		}
	}
	if s.marks&o.marks&inFamily != 0 {
		most = min(most, distinctFamilies)
	}
	if (s.Class == Initial) != (o.Class == Initial) && s.initial() == o.initial() {
		most = max(most, scoreInitial)
	}
	if most < MinTokenScore {
		return 0
	}
	return min(1, most)
}

// Letters is the number of letters, at most 255.
func (s *Sketch) Letters() int { return int(s.text) }

// initial is the first letter.
func (s *Sketch) initial() uint16 {
	switch {
	case s.text >= 3:
		return s.first >> 10
	case s.text == 2:
		return s.first >> 5
	}
	return s.first
}
