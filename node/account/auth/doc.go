// Package auth decides who makes a request and what they may do: passwords
// (argon2id), session tokens and API keys (only their hashes are ever stored),
// the table of roles and permissions, and the limits on sign-in attempts.
//
// It knows no HTTP framework and does no I/O besides the reader interfaces that
// it declares. Every type is safe for concurrent use unless it says otherwise.
//
// The code in staffplan.go, staffproblem.go, staffsheet.go and staffwords.go reads a staff sheet and plans the changes of accounts that it
// asks for. Call ReadStaffSheet, then StaffSheet.Plan.
//
// It writes nothing. Problems name a line and a column, and never repeat a cell.
//
// The code in passwordcost.go says what a password's hash costs in this program. Whoever makes a hasher calls PasswordCost.
//
// The tests' builds call LowerPasswordCostForTests. No setting, flag or variable leads to that function, and the shipped program lacks it.
package auth
