// Package received decides what a cluster takes over of a partner's feed, and what
// that changes. It is pure: it reads the kept state through Store and gives the new
// one, so the state machine applies parts with it, and the puller tries them before
// they go into the log.
//
// All parts of one call count, or none. A refusal is a *feed.Rejection; every other
// error comes from Store.
//
// The code in keyannouncement.go and keyhandshake.go proves that a cluster's new keys follow its old ones: to partners by the signature of
// the offline keys, and to edge posts by that of the old key. The formats are in docs/feed-format.md, section 14.
package received
