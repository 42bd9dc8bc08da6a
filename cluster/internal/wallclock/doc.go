// Package wallclock copes with machines whose clock is wrong.
//
// A Trusted keeps a clock that runs ahead from counting until a witness supports it. A Steady, laid over it, never falls behind the
// cluster's last command. Use Contradicts to check a reading against a time that is known to have passed.
package wallclock
