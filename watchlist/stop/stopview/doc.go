// Package stopview assembles the one picture of a stop that the console, the command line and the papers show. It reads nothing, and
// knows nothing of access: the caller passes only what its reader may see.
package stopview
