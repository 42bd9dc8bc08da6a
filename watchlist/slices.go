package watchlist

import "slices"

// This file has what the packages slices and maps lack. No function changes the elements of a list.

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

// TryMap is Map with a conversion that can fail. It stops at the first error.
func TryMap[A, B any](list []A, convert func(A) (B, error)) (out []B, err error) {
	for _, x := range list {
		y, err := convert(x)
		if err != nil {
			return nil, err
		}
		out = append(out, y)
	}
	return out, nil
}

// FlatMap joins the lists that the elements give into a new one, which is nil if all are empty.
func FlatMap[A, B any](list []A, expand func(A) []B) (out []B) {
	for _, x := range list {
		out = append(out, expand(x)...)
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

// Sum adds up a whole number for each element.
func Sum[T any, N ~int | ~int64 | ~uint64](list []T, measure func(T) N) (sum N) {
	for _, x := range list {
		sum += measure(x)
	}
	return sum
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

// NewSet returns the elements as a set, which is never nil.
func NewSet[T comparable](list []T) map[T]bool { return NewSetBy(list, func(x T) T { return x }) }

// NewSetBy returns the keys of the elements as a set, which is never nil.
func NewSetBy[T any, K comparable](list []T, key func(T) K) map[K]bool {
	set := make(map[K]bool, len(list))
	for _, x := range list {
		set[key(x)] = true
	}
	return set
}

// IndexBy returns the elements by their keys, in a map that is never nil. Of elements with one key, the last stays.
func IndexBy[T any, K comparable](list []T, key func(T) K) map[K]T {
	index := make(map[K]T, len(list))
	for _, x := range list {
		index[key(x)] = x
	}
	return index
}

// GetOrMake returns the value of a key, which it makes and stores first if the map lacks it.
func GetOrMake[K comparable, V any](m map[K]V, key K, makeValue func() V) V {
	value, ok := m[key]
	if !ok {
		value = makeValue()
		m[key] = value
	}
	return value
}

// ValueOf returns what a pointer points to, or the zero value for nil.
func ValueOf[T any](p *T) (value T) {
	if p != nil {
		value = *p
	}
	return value
}
