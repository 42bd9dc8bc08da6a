// Package authtest has what tests of signing in need: an authenticator in software, and a small identity provider on loopback.
package authtest
