// Package clock decides which time a node goes by, and whether the node may stamp commands.
//
// Fill in a Service and call Open. Call HearTimeSources after each poll of the members, Check about every second, and Save now and then.
// Now is the time for expiry and audit events, and Stamp the time for commands. ReadDoubt, StampAlone and ResetFiles work on the data
// folder of a stopped node.
//
// The code in steady.go, system_linux.go, system_other.go, trusted.go and wallclock.go copes with machines whose clock is wrong.
//
// A Trusted keeps a clock that runs ahead from counting until a witness supports it. A Steady, laid over it, never falls behind the
// cluster's last command. Use Contradicts to check a reading against a time that is known to have passed.
package clock
