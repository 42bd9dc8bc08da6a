// Package root joins all commands into one tree. A program calls Main, and a test calls Run with streams of its own.
package root
