// Package upstream follows what a cluster receives from outside: the lists of partner countries and, at an edge
// post, the list of its home.
//
// Fill in a Service, call Init and Register, and keep Run going. PartnerAges and AdjustStamp tell how old the
// received lists are, even under a wrong clock. Photo fetches a photo from a member, the owning partner or the
// home. TellHome sends an edge post's findings back.
package upstream
