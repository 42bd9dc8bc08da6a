// Package desk measures the answer that an officer gets. Run starts real nodes, fills them with
// generated lists, and sends generated travellers with an officer's key at the shipped settings.
// It counts the innocent travellers who reach the second line and the listed persons who are found,
// liars and relatives among them. MeasureSpeed times a search.
//
// Results are counts and shares; no name, photo or template leaves the package.
package desk
