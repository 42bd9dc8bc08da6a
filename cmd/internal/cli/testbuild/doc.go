// Command testbuild is vigie for tests; `make bin/vigie-test` builds it. It links the packages of the shipped program, so it
// costs no compilation, and differs in two things:
//
//   - Password hashes are cheap.
//   - Called by a name such as vigie@-3600, it has a wall clock that is off by so many seconds.
package main
