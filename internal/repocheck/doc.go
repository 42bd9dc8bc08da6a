// Package repocheck has the tests of the repository's own rules: the floors of imports, sizes, and what the docs say of the code.
package repocheck
