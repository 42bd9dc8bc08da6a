package names

import (
	"math/bits"
	"strings"
)

// Sieve bounds the Score of one probe beside very many names. It asks only which words can be paired at all, so it is looser than
// Bound, and takes a tenth of its time.
type Sieve struct {
	probe    []*Token
	sketches [MaxTokens]Sketch
	weights  [MaxTokens]float64
	total    float64
	// isCut tells that a word of the probe is cut off.
	isCut bool
}

// Reach is what a Sieve needs of one or more words of a listed name.
type Reach struct {
	// probes has a bit for each word of the probe that may be paired.
	probes uint16
	// paired is no less than the weight of the words that may be paired, and alone no more than that of the others.
	paired, alone float32
}

// Add gives the reach of the words of both.
func (r Reach) Add(o Reach) Reach {
	return Reach{r.probes | o.probes, r.paired + o.paired, r.alone + o.alone}
}

// Meets reports whether word i of the probe may be paired.
func (r Reach) Meets(i int) bool { return r.probes&(1<<i) != 0 }

// Reset makes the sieve that of a probe.
func (s *Sieve) Reset(probe []*Token) {
	*s = Sieve{probe: limit(probe)}
	s.weights = weights(s.probe)
	for i, t := range s.probe {
		s.sketches[i] = t.Sketch()
		s.total += s.weights[i]
		s.isCut = s.isCut || t.Prefix
	}
}

// AtMost is Sketch.AtMost for word i of the probe.
func (s *Sieve) AtMost(i int, word *Sketch) float64 { return s.sketches[i].AtMost(word) }

// MayPair reports whether a listed word is like word i of the probe, or may be a part of it. That depends on these two words alone.
func (s *Sieve) MayPair(i int, word *Token, sketch *Sketch) bool {
	most := s.AtMost(i, sketch)
	// The sketches of a word and of its part look alike, unless the part is very short.
	if (most > 0 || sketch.Letters() <= 3) && isPartOf(word, s.probe[i]) {
		return true
	}
	if most == 0 {
		return false
	}
	similarity, _ := Similarity(s.probe[i], word)
	return similarity > 0
}

func isPartOf(part, whole *Token) bool {
	return strings.HasPrefix(whole.Text, part.Text) || strings.HasSuffix(whole.Text, part.Text)
}

// Measure gives the reach of a listed word, which is never the zero Reach. pairs has a bit for each word of the probe that MayPair.
func (s *Sieve) Measure(word *Token, sketch *Sketch, pairs uint16) Reach {
	r := Reach{probes: pairs}
	if s.isCut || s.MayHideJoin(sketch) {
		r.probes |= s.findJoins(word)
	}
	switch {
	case sketch.Class != Core:
		r.paired = onlyHonorificWeight // No such word weighs more, whatever stands beside it.
	case r.probes != 0:
		r.paired = float32(sketch.Weight)
	default:
		r.alone = float32(sketch.Weight)
	}
	return r
}

// MayHideJoin reports whether a word may be one of a pair that one side writes as one, even if AtMost is below 1.
func (s *Sieve) MayHideJoin(word *Sketch) bool {
	for i := 1; i < len(s.probe); i++ {
		if word.Letters() == s.sketches[i-1].Letters()+s.sketches[i].Letters() {
			return true
		}
	}
	return word.Letters() <= 3
}

// MayJoin reports whether a word may be part of a pair of words that one side writes as one.
func (s *Sieve) MayJoin(word *Token) bool { return s.findJoins(word) != 0 }

// findJoins has a bit for each word of the probe that may be part of such a pair with the word.
func (s *Sieve) findJoins(word *Token) (probes uint16) {
	for i, p := range s.probe {
		if isPartOf(word, p) {
			probes |= 1 << i
		}
		if i+1 == len(s.probe) {
			continue
		}
		next := s.probe[i+1]
		isWhole := len(word.Text) == len(p.Text)+len(next.Text) && strings.HasPrefix(word.Text, p.Text)
		isCut := next.Prefix && len(p.Text) >= minCutJoin && strings.HasPrefix(word.Text, p.Text[:minCutJoin])
		if isWhole || isCut {
			probes |= 0b11 << i
		}
	}
	return probes
}

// Bound is never less than the Score of a name whose words have that reach. It is the function Bound as if each pair were exact.
func (s *Sieve) Bound(r Reach) float64 {
	const rounding = 1e-5
	if r.probes == 0 {
		return 0
	}
	paired := 0.0
	for m := r.probes; m != 0; m &= m - 1 {
		paired += s.weights[bits.TrailingZeros16(m)]
	}
	aloneP, aloneE, ofEntry := s.total-paired, float64(r.alone), extraCost(s.probe)
	conflict := min(aloneP, aloneE)
	if s.probe[len(s.probe)-1].Prefix {
		conflict *= cutConflict
	}
	a := (paired + float64(r.paired)) / 2
	d := furtherExtra*(aloneP+aloneE) + (probeExtra-furtherExtra)*min(aloneP, firstOmitted) + (ofEntry-furtherExtra)*min(aloneE, firstOmitted)
	return a/(a+d+(2*conflictCost-probeExtra-ofEntry)*conflict) + rounding
}
