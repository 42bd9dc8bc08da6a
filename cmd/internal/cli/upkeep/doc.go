// Package upkeep builds the commands that set a node up and keep it running. Add the result of InitCmd and its siblings to the root
// command.
//
// status, token and cluster talk to a node over HTTPS. init, join, serve, backup, restore, recover, fsck, doctor and config run on the
// node's own machine, and read its configuration file and data folder.
package upkeep
