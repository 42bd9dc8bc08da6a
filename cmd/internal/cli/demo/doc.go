// Package demo builds the command vigie demo. Add the result of DemoCmd to the root command. The command starts two countries
// on this machine as child processes, and tells a border post's day in at most 70 lines of 80 columns. It is an ordinary client
// of ordinary nodes: they have no demonstration mode.
package demo
