// Package address lets a node run on a machine that has lost the IP address of its configuration, as after a new DHCP lease.
//
// The node keeps its ports at that address, so they work again as soon as it returns. It never moves to another address by itself,
// because that may belong to another network.
package address
