// Package demo builds the command vigie demo. Add the result of DemoCmd to the root command. The command starts three
// nodes on this machine as child processes, loads a fictional list, runs searches, and kills the leader to show a
// failover.
package demo
