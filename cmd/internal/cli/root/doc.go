// Package root joins all commands into one tree. A program calls Run with the streams of its process, and a test with its own.
package root
