// Command facelayout copies the face sets of the test data into the layout that the face benchmarks read:
//
//	facelayout TESTDATA/faces OUT
//
// It writes OUT/GROUP/PERSON/PHOTO, and OUT/exclude.csv with the pairs of persons who may be one and the same.
package main
