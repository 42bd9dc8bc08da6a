// Package racetest keeps slow tests out of the quick run under the race detector. Call SkipIfShort first in such a test.
package racetest
