// Package conditions draws what a border does to a photo onto a clean portrait: poor light, shake, a covered face, a poor copy.
// The drawings are cruder than life. Their colours, shapes and strengths vary with a seed.
package conditions
