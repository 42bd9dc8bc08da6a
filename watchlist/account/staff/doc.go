// Package staff has the rules by which a home cluster keeps the accounts of its edge posts. It does no I/O.
//
// At home, Assign decides which posts may have a password, and Track notes each change of an account in the post's record, under a new
// version. The post then reports what it holds (ListHeld, TakeReport), and gets the copies of its staff (MakeCopy, MergeCopy).
// The keys of its gates go the same way (TrackKeys, MakeKeyCopy).
//
// The report comes first, and can only take rights away. A home that was restored thus learns whom it had shut out after its backup,
// before it could let them in again.
package staff
