// Package upstream follows what a cluster receives from outside: the lists of partner countries and, at an edge
// post, the list of its home.
//
// Fill in a Service, call Init and Register, and keep Run going. PartnerAges and AdjustStamp tell how old the
// received lists are, even under a wrong clock. Photo fetches a photo from a member, the owning partner or the
// home. TellHome sends an edge post's findings back.
//
// The code in inventory.go, photokeeper.go and photostore.go keeps small copies of the listed photos at an edge post, so that faces can be
// compared without a link.
//
// Call PhotoKeeper.Update again and again: it fetches what the list has gained and erases what it has lost. The copies are a cache. They
// are in no backup, and one that is lost or damaged is fetched again.
package upstream
