// Package feedtest makes feeds for tests: an Origin publishes made-up records, signs
// what is there and gives the bytes that a partner would serve. It draws nothing: the
// same calls give the same leaves. Only wrapped content keys differ.
package feedtest
