// Package demo builds the command vigie demo. Add the result of DemoCmd to the root command. The command starts two countries and
// an edge post on this machine as child processes, tells a border post's day in at most 70 lines of 80 columns, and then serves the
// start page with its tour. It is an ordinary client of ordinary nodes: they have no demonstration mode.
//
// The code in specimen*.go generates fictional data for the demonstration and for tests. SpecimenEntries returns the list, and
// MisspeltName, SpecimenMRZ and SpecimenProbe provide searches that find entries in it.
//
// Every entry is marked SPECIMEN. Common West African given names and surnames are combined by a fixed pseudo-random sequence, so the list
// is the same on every run, and any likeness to a living person is chance. The documents are issued by Utopia (UTO), which ICAO Doc 9303
// reserves for examples.
//
// The code in startpage*.go serves the demonstration's start page, and the console behind it without a sign-in.
//
// It speaks plain HTTP, so that a browser warns of no certificate, and passes the console's requests on to a real node with the session of
// the role that the visitor has chosen. Only 'vigie demo' runs it. The page's source is in api/console/web/demo.
package demo
