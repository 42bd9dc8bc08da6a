package backend

import (
	"time"
)

// Report asks for a page about the installation.
type Report struct {
	// Answers is a JSON object with the API's own answers under Status, Calibration, Statistics and Inventory. A command reads the same.
	Answers []byte
	// By names the account that asks.
	By string
	// No node knows these facts. The public page has only Contact.
	Controller, Contact, Authorisation, Processors string
}

// FileCheck is what the check of a file has found. Only an intact file has more than a Result.
type FileCheck struct {
	// Result is a value of the contract's CourtFileCheck.
	Result string
	// IsOwn tells that this cluster's certificate authority vouches for the file. Fingerprint is that of the one that does.
	IsOwn       bool
	Fingerprint string
	// The rest is what the file says of itself.
	IsExtract                                   bool
	Country, Authority, Node, MadeBy, Recipient string
	MadeAt                                      time.Time
	Gaps                                        []TrailGap
}
