// Package apitest holds the inputs of the tests that sweep every operation of the API: who may call what, requests with planted
// values, and the seeds of the fuzzer.
//
//	roles, isListed := apisweep.FindRoles("getHandover")
//	apisweep.CheckNotRepeated(t, "the log", log.String())
//
// Package api runs the sweeps on fakes, and cmd/internal/cli/regiontest on real nodes. A real node calls the addresses that it is
// given, so no input here may hold an address.
package apitest
