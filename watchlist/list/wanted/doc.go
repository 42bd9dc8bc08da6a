// Package wanted reads what a list's own words say about whether a person is wanted.
//
// ReadLabel, ReadTitle and ReadRemark work by allow-list: a text that is not known is Unknown, and the caller asks.
// The other readers look through free text for an arrest, a death, a lifted warrant or a victim. The word lists cover
// French, English, Portuguese, Spanish and Arabic, and are model-written.
package wanted
