//go:build nextrelease

package command

// Level is one more than in a build without the tag nextrelease, which stands for
// the next release in tests of upgrades.
const Level uint16 = 16
