// Package regiontest holds the tests that run a home, its edge post and a partner country in their own process. rig_test.go starts them:
//
//	r := Start(t, GuideShare)
//	officer := r.AddAccount(r.Post, "first.line", "officer")
//	r.PostLink.Cut()
//	officer.OK("match", "name", "Oumar BALDE", "--purpose", "test", "--reason", "trial")
//
// The nodes are those of package clitest: they have the real API, state machine and feeds, and no face engine. This is a package of
// its own because it imports the commands, whose tests import clitest.
//
// The code in sweep*.go sends every operation of the API's contract to real nodes.
//
// Each test starts a home, an edge post and a partner, and fills them with prisoners, clearances and a merged
// entry. The roles, planted values and seeds come from package apitest. The valid request for each operation is in sweepsamples_test.go,
// and the checks that handlers make beyond the role are in sweepconditions_test.go.
//
// Whatever a test sends, no answer may be a fault or show personal data to the wrong caller, and the nodes' logs, audit events and metrics
// may hold none.
package regiontest
