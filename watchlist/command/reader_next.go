//go:build nextrelease

package command

// Reader is one more than in a build without the tag nextrelease, which stands for
// the next release in tests of upgrades.
const Reader uint16 = 16
