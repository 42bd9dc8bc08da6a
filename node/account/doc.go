// Package account decides who makes a request and what they may do: passwords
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
//
// The code in passwordreset.go and passwordresetsocket.go gives an account a new password at the request of somebody on a node's own
// machine, for the administrator whom nobody else can help. The request comes through a local socket, whose secret lies in the data
// folder, and is sealed with the node key. Whoever has both could read and change all of the node's data anyway.
//
// No password changes before the audit log and an incident tell of the request.
package account
