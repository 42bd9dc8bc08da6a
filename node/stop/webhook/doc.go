// Package webhook notifies systems outside the cluster, such as a command room's, that the second line has something
// to look at. Every node runs NewDispatcher(…).Run, and the dispatcher of the leader sends. NewReceiver and
// Receiver.Post send a single message.
//
// Messages are signed as Standard Webhooks specifies, hold no name, face or entry, and are delivered in order. The last
// state of each record arrives at least once, with all its verdicts and measures; an earlier state may be left out.
// Messages wait for as long as the receiver is down. A message that the receiver refuses while it takes a later
// one is set aside, and tried again now and then until an administrator clears it.
package webhook
