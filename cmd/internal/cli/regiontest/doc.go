// Package regiontest runs a home, its edge post and a partner country in a test's own process.
//
//	r := regiontest.Start(t, regiontest.GuideShare)
//	officer := r.AddAccount(r.Post, "first.line", "officer")
//	r.PostLink.Cut()
//	officer.OK("match", "name", "Oumar BALDE", "--purpose", "test", "--reason", "trial")
//
// The nodes are those of package clitest: they have the real API, state machine and feeds, and no face engine. This is a package of
// its own because it imports the commands, whose tests import clitest.
package regiontest
