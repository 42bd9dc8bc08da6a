// Package countrybench measures what many edge posts and years of history cost a country, on real nodes. Run it with make bench-country.
package countrybench
