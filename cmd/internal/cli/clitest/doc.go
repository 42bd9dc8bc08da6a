// Package clitest runs commands, and a node for them to ask, in a test's own process.
//
//	u := clitest.NewUser(t, list.EntryCmd)
//	u.Env["VIGIE_CONTEXT"] = clitest.StartNode(t).ContextFile
//	out := u.OK("entry", "list")
//
// Use it for a rule that takes many commands to check, since no command pays for a start of the program. The node is a real one
// without the face engine. Package regiontest connects three such nodes. Journeys through the built program are in cmd/vigie/e2e.
package clitest
