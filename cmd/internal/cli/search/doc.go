// Package search builds the commands that search the list and say how: match, mrz, photo, calibration and search-rules.
// Add the result of MatchCmd and its siblings to the root command. Every command talks to a node over HTTPS.
package search
