// Package authtest is an authenticator in software, for tests.
//
// The code in provider.go is a small identity provider on loopback, for tests.
package authtest
