// Package facts turns a node's answers into the content of the privacy report and of the public page. The command line and the node
// both use it, so that they write the same pages.
package facts
