// Package conditions draws what a border does to a photo onto a clean portrait: poor light, shake, a covered face, a poor copy.
// The drawings are cruder than life. Their colours, shapes and strengths vary with a seed.
//
// The code in degrade.go and degradepixels.go makes photos worse in known steps, for measuring what that costs: blur, noise, compression,
// exposure, distance and a turned head. It is pure: equal photos give equal bytes on one kind of machine.
package conditions
