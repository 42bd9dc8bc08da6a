// Package specimen generates fictional data for the demonstration and for tests. Entries returns the list, and
// MisspeltName, MRZ and Probe provide searches that find entries in it.
//
// Every entry is marked SPECIMEN. Common West African given names and surnames are combined by a fixed pseudo-random
// sequence, so the list is the same on every run, and any likeness to a living person is chance. The documents are
// issued by Utopia (UTO), which ICAO Doc 9303 reserves for examples.
package specimen
