package dossier

import (
	"vigie/watchlist"
	"vigie/watchlist/stop/stopview"
)

// Overview is the view of a stop as both papers have it.
type Overview struct {
	Warnings []stopview.Warning  `json:"warnings,omitempty"`
	Evidence []stopview.Evidence `json:"evidence,omitempty"`
	// Warrants are the stop's alerts beside that of the paper.
	Warrants []Warrant        `json:"other_warrants,omitempty"`
	Custody  stopview.Custody `json:"custody,omitempty"`
	// Check is set if the paper's lead comes from a node's own search, and the record of the officer's is still there.
	Check *Check `json:"check,omitempty"`
	// EntryPhoto shows the listed person, and is from the entry PhotoFrom. PhotoMissing tells that he has one which could not be fetched.
	EntryPhoto   []byte            `json:"-"`
	PhotoFrom    watchlist.EntryID `json:"-"`
	PhotoMissing bool              `json:"-"`
}

// Check says when an account stopped the traveller, in Unix milliseconds.
type Check struct {
	At int64  `json:"at"`
	By string `json:"by"`
}

// Warrant is another alert of the same stop. Entry is what the reader may see of it, or nil. The digests are those of its court file.
type Warrant struct {
	Record          watchlist.Adjudication `json:"record"`
	Entry           *watchlist.Entry       `json:"entry,omitempty"`
	RecordDigest    string                 `json:"record_digest"`
	TravellerDigest string                 `json:"traveller_digest,omitempty"`
}

// ListAccounts returns the accounts that the check and the custody name.
func (o *Overview) ListAccounts() (accounts []string) {
	if o.Check != nil {
		accounts = append(accounts, o.Check.By)
	}
	for _, m := range o.Custody {
		accounts = append(accounts, m.By)
		if m.Reviewer != nil {
			accounts = append(accounts, m.Reviewer.By)
		}
	}
	return accounts
}

// shortenWarning cuts a caveat, which is free text, so that the handover keeps to one sheet.
func shortenWarning(kind, text string) string {
	if kind == "caveat" {
		return shorten(90, text)
	}
	return text
}
