// Package reencode runs stored photos through the face engine again.
//
// An Examiner says what the engine makes of one stored photo today, which also finds those that were enrolled upside
// down. A Worker uses it to give the photos that were enrolled without the node's second encoder that encoder's values,
// or to give those of earlier releases their unified quality score. Both let the photos of searches go first (Traffic).
//
// The Worker keeps nothing on disk: the model of each template says what is left to do, so any node with the encoder
// goes on where another stopped. docs/adr/0012-second-encoder.md has the reasons.
package reencode
