// Package region is a cluster's view of those who get its list. Use Partners for partner countries, for their couriers' files and for
// what they return after a loss, and Posts for edge posts.
//
// Use Survey for all posts with their problems, the worst first, and ListLacking
// for those that still hold a withdrawn record. The CLI, the console and the metrics show these results and judge nothing themselves.
package region
