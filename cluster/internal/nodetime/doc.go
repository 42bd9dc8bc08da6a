// Package nodetime decides which time a node goes by, and whether the node may stamp commands.
//
// Fill in a Service and call Open. Call HearTimeSources after each poll of the members, Check about every second, and Save now and then.
// Now is the time for expiry and audit events, and Stamp the time for commands. ReadDoubt, StampAlone and ResetFiles work on the data
// folder of a stopped node. The clocks themselves are in package wallclock.
package nodetime
