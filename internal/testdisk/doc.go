// Package testdisk gives a test a small file system of its own, and takes it away again. It needs Linux and root.
package testdisk
