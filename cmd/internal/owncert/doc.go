// Package owncert reads and checks the certificate that an organisation gives a node's API. Call Read.
//
// It cannot know which authorities the tablets trust, so it checks only what holds for all of them.
package owncert
