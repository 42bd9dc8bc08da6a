// Package account builds the commands for people and programs that use a node: login, user and key.
// Add the result of LoginCmd and its siblings to the root command. Every command talks to a node over HTTPS.
package account
