// Package offices knows the names of posts and services. Call Directory.Read, and ask the result for lists, flags and warnings.
// Nothing is stored: a name is known while an account, a key, a node, an edge post or a sharing rule uses it.
// The package also converts the edge posts for the areas that show them.
package offices
