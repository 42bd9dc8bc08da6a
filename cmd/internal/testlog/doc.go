// Testlog reads the output of 'go test -json' and prints each package's result and the output of failed tests. It appends the
// reason of each skipped test to the file that VIGIE_SKIPS names, for tools/stages.sh to count. The file VIGIE_RESULTS gets a
// line for each test, with tabs between seconds, result, package, name and the reason of a skip.
package main
