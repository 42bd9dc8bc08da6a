// Command spoiltphotos measures through running nodes what becomes of a listed person whose photo, or whose entry's photo, is spoilt.
//
//	spoiltphotos -models var/models -faces var/faces BINARY...
//
// The folder of faces holds <group>/<person>/<photo>.jpg. Each binary gets a node of its own, and a column in the table. Every person
// with two photos is listed by an ordinary name, a year and the first, and travels with the second.
package main
