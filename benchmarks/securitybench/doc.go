// Package securitybench attacks real nodes as a thief of their disks and a sender of corrupted photos would.
//
// What is planted is made up and drawn anew for each run.
package securitybench
