// Package loss says what a damaged file may have cost a node, in words for the people who must make up for it.
//
// Whoever meets damage makes a Loss and reports it to the node, which opens an incident and shows the loss in its status.
package loss
