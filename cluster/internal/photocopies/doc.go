// Package photocopies keeps small copies of the listed photos at an edge post, so that faces can be compared without a link.
//
// Call Keeper.Update again and again: it fetches what the list has gained and erases what it has lost. The copies are a cache. They
// are in no backup, and one that is lost or damaged is fetched again.
package photocopies
