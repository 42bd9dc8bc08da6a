// Package wallclock copes with machines whose clock is wrong.
//
// Read the time from a Steady, which never falls behind the cluster's last command. Use Contradicts to
// check a reading against a time that is known to have passed.
package wallclock
