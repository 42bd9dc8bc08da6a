package watchlist

import "slices"

// This file has what the package slices lacks. No function changes the elements of its argument.

// Map converts every element of a list. It returns nil for an empty list, so that an encoding leaves the field out.
func Map[A, B any](list []A, convert func(A) B) []B {
	if len(list) == 0 {
		return nil
	}
	out := make([]B, len(list))
	for i := range list {
		out[i] = convert(list[i])
	}
	return out
}

// Filter returns a new list of the elements that pass a test, or nil if none does.
func Filter[T any](list []T, passes func(T) bool) (out []T) {
	for _, x := range list {
		if passes(x) {
			out = append(out, x)
		}
	}
	return out
}

// Find returns the first element that passes a test, or else the zero value and false.
func Find[T any](list []T, passes func(T) bool) (x T, found bool) {
	if i := slices.IndexFunc(list, passes); i >= 0 {
		return list[i], true
	}
	return x, false
}

// FindOrZero is Find for callers to whom the zero value means none.
func FindOrZero[T any](list []T, passes func(T) bool) T {
	x, _ := Find(list, passes)
	return x
}

// FindPointer returns the place in the list of the first element that passes a test, or nil.
func FindPointer[T any](list []T, passes func(*T) bool) *T {
	for i := range list {
		if passes(&list[i]) {
			return &list[i]
		}
	}
	return nil
}

// Count returns how many elements pass a test.
func Count[T any](list []T, passes func(T) bool) (n int) {
	for _, x := range list {
		if passes(x) {
			n++
		}
	}
	return n
}

// AppendMissing appends each of more that the list does not have by then.
func AppendMissing[T comparable](list []T, more ...T) []T {
	for _, x := range more {
		if !slices.Contains(list, x) {
			list = append(list, x)
		}
	}
	return list
}

// Last returns the last element of a list, or the zero value for an empty list.
func Last[T any](list []T) (last T) {
	if len(list) > 0 {
		last = list[len(list)-1]
	}
	return last
}
