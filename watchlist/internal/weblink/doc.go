// Package weblink finds web addresses in the cells of a list. Vigie never fetches one, and reads no number or status from it.
package weblink
