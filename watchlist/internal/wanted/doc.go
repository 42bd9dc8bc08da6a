// Package wanted reads what a list's own words say about whether a person is wanted.
//
// ReadLabel and ReadTitle work by allow-list: a role, status or heading that is not known is Unknown, and the caller asks.
// ReadRemark and ReadCaseText look through free text for an arrest, a death, a lifted warrant or a victim. The word lists cover
// French, English, Portuguese, Spanish and Arabic, and are model-written.
package wanted
