// Testlog reads the output of 'go test -json' and prints each package's result and the output of failed tests. It appends the
// reason of each skipped test to the file that VIGIE_SKIPS names, for tools/stages.sh to count.
package main
