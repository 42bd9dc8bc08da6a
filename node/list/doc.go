// Package list follows this country's own entries. Use DeadlineCounter for those that end or are due for review soon.
package list
