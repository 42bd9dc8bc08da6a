// Package area divides nationalities by their distance from Senegal. Names are counted within an area, so that a list of distant
// persons does not make local names seem rare.
package area
