// Package admin builds the commands that administer a running cluster: status, login, user, key, token and cluster.
// Add the result of StatusCmd and its siblings to the root command. Every command talks to a node over HTTPS.
package admin
