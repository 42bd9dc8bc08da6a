package object

import (
	"slices"
	"strings"
)

const (
	// maxPhoneText is the length of the longest number with its spaces and brackets.
	maxPhoneText = 26
	// maxSplitSteps bounds the work on one run of digits.
	maxSplitSteps = 2000
)

// phoneSplitter lists the ways to cut a run of digits into whole numbers.
type phoneSplitter struct {
	splits [][]string
	steps  int
}

// splitPhones cuts numbers apart that have only a space or a hyphen between them. Of several ways to cut, it takes the one whose
// numbers are equally long. It returns nothing if that leaves a doubt, since a wrong cut gives a stranger's number.
func splitPhones(run string) []string {
	if len(listPhoneForms(run)) > 0 {
		return []string{run}
	}
	var s phoneSplitter
	s.collectSplits(nil, run)
	if len(s.splits) > 1 {
		s.splits = slices.DeleteFunc(s.splits, func(numbers []string) bool {
			return slices.ContainsFunc(numbers, func(number string) bool { return measurePhone(number) != measurePhone(numbers[0]) })
		})
	}
	if len(s.splits) != 1 || s.steps > maxSplitSteps {
		return nil
	}
	return s.splits[0]
}

func (s *phoneSplitter) collectSplits(numbers []string, rest string) {
	if rest == "" {
		s.splits = append(s.splits, slices.Clone(numbers))
	}
	for end := minNational; end <= min(len(rest), maxPhoneText) && s.steps <= maxSplitSteps; end++ {
		isBeforeGap := end == len(rest) || rest[end] == ' ' || rest[end] == '-'
		if !isBeforeGap || rest[end-1] == ' ' || rest[end-1] == '-' {
			continue
		}
		s.steps++
		if measurePhone(rest[:end]) > 0 {
			s.collectSplits(append(numbers, rest[:end]), strings.TrimLeft(rest[end:], " -"))
		}
	}
}

// measurePhone returns how many digits a whole number has without its country code and leading zeros, or 0 for any other text.
func measurePhone(text string) int {
	for _, p := range slices.Backward(listPhoneReadings(text)) {
		isNational := p.code == "" && p.hasUsualLength()
		// Without a plus sign, a country code is written apart, or the number has no spaces.
		showsCode := strings.ContainsAny(text[:1], "+(0") || strings.HasPrefix(text, p.code+" ") || !strings.Contains(text, " ")
		if isNational || showsCode && p.fitsPlan() {
			return len(p.trimZeros())
		}
	}
	return 0
}
