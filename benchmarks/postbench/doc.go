// Package postbench counts the bytes on an edge post's link. Run it with make bench-post.
package postbench
