// Package fleet is a home's view of its edge posts. Use Survey for all posts with their problems, the worst first, and ListLacking
// for those that still hold a withdrawn record. The CLI, the console and the metrics show these results and judge nothing themselves.
package fleet
