// Package succession proves that a cluster's new keys follow its old ones: to partners by the signature of the offline keys, and to
// edge posts by that of the old key. The formats are in docs/feed-format.md, section 14.
package succession
