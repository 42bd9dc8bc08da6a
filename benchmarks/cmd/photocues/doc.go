// Command photocues fits the weights of the photo cues on one half of the persons, and counts the cues on the other half.
//
//	photocues -fit matcher/face/condition/weights.json DIR...
//	photocues DIR...
//
// Each DIR holds <group>/<person>/<photo>.jpg.
package main
