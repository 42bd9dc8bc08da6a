// Package metrics exports values that are read at each scrape. Register a Collector, which gets a Sampler to send them to.
package metrics
