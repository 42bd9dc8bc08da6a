// Package webhook tells receivers outside the cluster, such as the system of a command
// room, that the second line has something to look at: signed messages as Standard Webhooks
// has them, without a name, a face or an entry, at least once each and in order.
package webhook
