// Package feed serves the sharing of the list: this country's identity, partner countries and their feeds, the sharing
// policy, disclosures, hit reports and edge posts.
package feed
