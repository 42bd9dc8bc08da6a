// Package node builds the commands that run on a node's own machine: init, join, serve, backup, restore, recover,
// fsck, doctor, config and version. Add the result of InitCmd and its siblings to the root command. These commands
// read the configuration file and the data folder directly, and most of them need the node to be stopped.
package node
