// Package apitest holds the inputs of the tests that sweep every operation of the API: who may call what, requests with planted
// values, and the seeds of the fuzzer.
//
//	roles, isListed := apitest.FindRoles("getHandover")
//	apitest.CheckNotRepeated(t, "the log", log.String())
//
// Package api runs the sweeps on one node, and cmd/internal/cli/regiontest on a home, a post and a partner. A node calls the addresses
// that it is given, so no input here may hold an address.
package apitest
