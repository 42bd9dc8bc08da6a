// Package wrap says of an error what was being done, and lets success pass.
package wrap
