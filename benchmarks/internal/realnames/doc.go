// Package realnames reads the names of real people that the matcher is fitted and measured on: West African public figures, and
// the persons on OFAC's list. None of the public figures is a suspect.
package realnames
