// Package biographic indexes the active entries by date of birth and the words of their
// names. The state machine feeds it like any derived index, and the matcher asks it:
//
//   - BornAlike retrieves entries by date of birth and part of a name, which the name index
//     misses when several given names are added or left out;
//   - Count and Makeup say how common a word is on the list and what the list is made of.
//     The weight of a name and the decision threshold follow from these.
//
// Every answer depends on the active entries alone and not on the order in which they came, so
// all nodes agree at the same raft index. The index lives in memory only.
package biographic
