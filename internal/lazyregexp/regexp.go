package lazyregexp

import (
	"regexp"
	"regexp/syntax"
	"sync"
	"testing"
)

// Regexp has methods of regexp.Regexp. It is safe for concurrent use.
type Regexp struct {
	pattern string
	compile func() *regexp.Regexp
	sieve   func() sieve
}

// New returns an expression that panics at its first use if the pattern is invalid. In a test it panics at once, so that
// every pattern of a tested package is checked.
func New(pattern string) *Regexp {
	r := &Regexp{pattern: pattern, compile: sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(pattern) })}
	r.sieve = sync.OnceValue(func() sieve {
		parsed, err := syntax.Parse(pattern, syntax.Perl)
		if err != nil {
			panic(err)
		}
		return makeSieve(parsed)
	})
	if testing.Testing() {
		r.compile()
	}
	return r
}

// matchesNothing fails at once, since its class is empty.
var matchesNothing = regexp.MustCompile(`\A[^\x00-\x{10FFFF}]`)

// choose returns the compiled expression, or a faster one with the same results if a text cannot hold a match.
func (r *Regexp) choose(text string) *regexp.Regexp {
	if r.sieve()(findTraits(text)) {
		return r.compile()
	}
	return matchesNothing
}

// String returns the pattern without compiling it.
func (r *Regexp) String() string { return r.pattern }

// Match calls [regexp.Regexp.Match].
func (r *Regexp) Match(b []byte) bool { return r.compile().Match(b) }

// MatchString calls [regexp.Regexp.MatchString].
func (r *Regexp) MatchString(s string) bool { return r.choose(s).MatchString(s) }

// FindString calls [regexp.Regexp.FindString].
func (r *Regexp) FindString(s string) string { return r.choose(s).FindString(s) }

// FindStringIndex calls [regexp.Regexp.FindStringIndex].
func (r *Regexp) FindStringIndex(s string) []int { return r.choose(s).FindStringIndex(s) }

// FindStringSubmatch calls [regexp.Regexp.FindStringSubmatch].
func (r *Regexp) FindStringSubmatch(s string) []string { return r.choose(s).FindStringSubmatch(s) }

// FindStringSubmatchIndex calls [regexp.Regexp.FindStringSubmatchIndex].
func (r *Regexp) FindStringSubmatchIndex(s string) []int {
	return r.choose(s).FindStringSubmatchIndex(s)
}

// FindSubmatchIndex calls [regexp.Regexp.FindSubmatchIndex].
func (r *Regexp) FindSubmatchIndex(b []byte) []int { return r.compile().FindSubmatchIndex(b) }

// FindAllString calls [regexp.Regexp.FindAllString].
func (r *Regexp) FindAllString(s string, n int) []string { return r.choose(s).FindAllString(s, n) }

// FindAllStringIndex calls [regexp.Regexp.FindAllStringIndex].
func (r *Regexp) FindAllStringIndex(s string, n int) [][]int {
	return r.choose(s).FindAllStringIndex(s, n)
}

// FindAllStringSubmatch calls [regexp.Regexp.FindAllStringSubmatch].
func (r *Regexp) FindAllStringSubmatch(s string, n int) [][]string {
	return r.choose(s).FindAllStringSubmatch(s, n)
}

// FindAllStringSubmatchIndex calls [regexp.Regexp.FindAllStringSubmatchIndex].
func (r *Regexp) FindAllStringSubmatchIndex(s string, n int) [][]int {
	return r.choose(s).FindAllStringSubmatchIndex(s, n)
}

// ReplaceAllString calls [regexp.Regexp.ReplaceAllString].
func (r *Regexp) ReplaceAllString(s, with string) string {
	return r.choose(s).ReplaceAllString(s, with)
}

// ReplaceAllStringFunc calls [regexp.Regexp.ReplaceAllStringFunc].
func (r *Regexp) ReplaceAllStringFunc(s string, replace func(string) string) string {
	return r.choose(s).ReplaceAllStringFunc(s, replace)
}

// Split calls [regexp.Regexp.Split].
func (r *Regexp) Split(s string, n int) []string { return r.choose(s).Split(s, n) }
