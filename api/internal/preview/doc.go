// Package preview finds what a sweeping change costs: what stops being found or shared, who waits or is held on that, and whether
// it can be taken back. One calculation serves the dry run and the answer of the change itself.
package preview
