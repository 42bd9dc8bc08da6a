// Command testbuild is vigie for tests; `make bin/vigie-test` builds it. It links the packages of the shipped program, so it
// costs no compilation, and differs in these things:
//
//   - Password hashes are cheap.
//   - Called by a name such as vigie@-3600, it has a wall clock that is off by so many seconds.
//   - $TEST_ALARM_ROUND, such as 500ms, shortens the alarm's delays.
package main
