// Package reviewsheet writes and reads the sheet in which a service decides which of its entries to keep.
package reviewsheet
