// Package edition finds the stored entries of the persons in an office's list, whose rows have no ids.
//
// ProposeList tells of which list a file is an edition.
//
// Give Recognise the file's persons and the owner's entries. It pairs them by document, case reference, name and birth, and says
// who has left the list. Where it can't be sure it pairs nobody: a person who is added anew costs less than a photo and a warrant
// that pass to a stranger. If such a row may still be the person of an entry that has vanished, it raises a question.
//
// A Sieve picks the entries that those two need.
//
// A Statement is what anybody says of an entry, and WriteOver the one way in which it is written, corrected names included.
// Target.ApplyLine does that for the Line of an import, after it has merged the line with the stored entry.
//
// CodedRow checks that a row which does have an entry's code is about that entry's person.
//
// The code in resendcorrections.go, resendhistory.go, resendids.go, resendmerge.go and resendrepair.go merges what a list, a program or a
// sheet sends again with what people have changed meanwhile, and derives the ids by which a sender finds its items.
//
// The code in damage.go recognises what a spreadsheet makes of a text when it retypes a cell or saves it in a poor encoding.
package edition
