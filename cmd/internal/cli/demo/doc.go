// Package demo builds the command vigie demo. Add the result of DemoCmd to the root command. The command starts two countries and
// an edge post on this machine as child processes, tells a border post's day in at most 70 lines of 80 columns, and then serves the
// start page with its tour. It is an ordinary client of ordinary nodes: they have no demonstration mode.
package demo
