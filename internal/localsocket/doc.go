// Package localsocket lets a command reach the node that runs on the same machine. The node listens on an abstract Unix
// socket, and serves whoever can read the secret that it has written into its data folder.
package localsocket
