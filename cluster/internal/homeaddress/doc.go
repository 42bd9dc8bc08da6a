// Package homeaddress lets a linked edge post follow the addresses of its home.
package homeaddress
