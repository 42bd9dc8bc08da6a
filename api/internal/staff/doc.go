// Package staff reads a staff sheet and plans the changes of accounts that it asks for. Call Read, then Sheet.Plan.
//
// It writes nothing. Problems name a line and a column, and never repeat a cell.
package staff
