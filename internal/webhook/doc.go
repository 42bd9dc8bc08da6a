// Package webhook notifies systems outside the cluster, such as a command room's, that the second line has something
// to look at. Every node runs NewDispatcher(…).Run, and the dispatcher of the leader sends. NewReceiver and
// Receiver.Post send a single message.
//
// Messages are signed as Standard Webhooks specifies, hold no name, face or entry, and are delivered in order and at
// least once.
package webhook
